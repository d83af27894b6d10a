<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>itests</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>itest-chaos</artifactId>
  <name>Holdfast: chaos</name>
  <description>Packed nodes under load and faults; no acknowledged pin or content may be lost. Run by .ci/run and by hand.</description>

  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>itest-harness</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>testkit</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>model</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- for the order of the build only: what runs is its folder -->
    <dependency>
      <groupId>io.holdfast</groupId><artifactId>distribution</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- so that the script "run" needs Java only -->
          <execution>
            <id>lib</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
