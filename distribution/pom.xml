<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>distribution</artifactId>
  <packaging>pom</packaging>
  <name>Holdfast: distribution</name>
  <description>The packed node: bin, conf, bundles, lib, deploy, with docs, Javadoc, licence notices and SBOM.</description>

  <properties>
    <!-- -Presolve: write the list of bundles into node.bndrun instead of failing when it would change -->
    <resolve.fail>true</resolve.fail>
  </properties>

  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>features</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>launcher</artifactId></dependency>
    <!-- for the Javadoc; testkit also for sdk/ -->
    <dependency><groupId>io.holdfast</groupId><artifactId>testkit</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.versioning</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.bundle</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- a bundle that is no longer wanted must not stay in the folders that are packed -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>folders</id><phase>prepare-package</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}/export</directory></fileset>
                <fileset><directory>${project.build.directory}/holdfast</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId><artifactId>bnd-resolver-maven-plugin</artifactId>
        <configuration>
          <bndruns><bndrun>node.bndrun</bndrun></bndruns>
          <failOnChanges>${resolve.fail}</failOnChanges>
          <includeDependencyManagement>false</includeDependencyManagement>
          <reportOptional>false</reportOptional>
          <scopes><scope>compile</scope><scope>runtime</scope></scopes>
        </configuration>
        <executions><execution><id>resolve</id><phase>package</phase><goals><goal>resolve</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId><artifactId>bnd-export-maven-plugin</artifactId>
        <configuration>
          <bndruns><bndrun>node.bndrun</bndrun></bndruns>
          <bundlesOnly>true</bundlesOnly>
          <includeDependencyManagement>false</includeDependencyManagement>
          <failOnChanges>true</failOnChanges>
          <scopes><scope>compile</scope><scope>runtime</scope></scopes>
        </configuration>
        <executions><execution><id>export</id><phase>package</phase><goals><goal>export</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/export/lib</outputDirectory>
              <includeArtifactIds>launcher,org.apache.felix.framework,org.osgi.service.log,slf4j-api,logback-classic,logback-core</includeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- java.home is the JDK that runs Maven, so JAVA_HOME may be unset -->
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <configuration><classpathScope>compile</classpathScope></configuration>
        <executions>
          <execution>
            <id>notices</id><phase>package</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <commandlineArgs>
                -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -classpath %classpath
                src/main/java/io/holdfast/distribution/BillOfMaterials.java ${project.version}
              </commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <!-- one run for the three modules; without the index, the pages need no jQuery -->
            <id>javadoc</id><phase>package</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/javadoc</executable>
              <commandlineArgs>
                -locale en -J-Duser.language=en -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -classpath %classpath
                -sourcepath ../bundles/model/src/main/java${path.separator}../bundles/spi/src/main/java${path.separator}../bundles/testkit/src/main/java
                -subpackages io.holdfast.model:io.holdfast.spi:io.holdfast.testkit
                -d target/export/javadoc -encoding UTF-8 -quiet -notimestamp -noindex -notree -nohelp -Xdoclint:none
                -windowtitle "Holdfast ${project.version}" -doctitle "Holdfast ${project.version}"
              </commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <tarLongFileMode>posix</tarLongFileMode>
          <overrideUid>0</overrideUid><overrideGid>0</overrideGid>
          <overrideUserName>root</overrideUserName><overrideGroupName>root</overrideGroupName>
        </configuration>
        <executions>
          <execution>
            <id>folder</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/unpacked.xml</descriptor></descriptors>
              <finalName>holdfast</finalName>
              <attach>false</attach>
            </configuration>
          </execution>
          <execution>
            <id>archive</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/packed.xml</descriptor></descriptors>
              <finalName>holdfast-${project.version}</finalName>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>resolve</id>
      <properties><resolve.fail>false</resolve.fail></properties>
    </profile>
  </profiles>
</project>
