<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>itests</artifactId>
  <packaging>pom</packaging>
  <name>Holdfast: tests on the packed distribution</name>

  <modules>
    <module>examples</module>
    <module>harness</module>
    <module>smoke</module>
    <module>interop</module>
    <module>node</module>
    <module>cluster</module>
    <module>benchmarks</module>
    <module>chaos</module>
    <module>fuzz</module>
    <module>simulation</module>
  </modules>

  <properties>
    <!-- what is under test: the packed distribution -->
    <holdfast.distribution>${project.basedir}/../../distribution/target/holdfast-${project.version}.tar.gz</holdfast.distribution>
    <!-- for nodes and commands that live for seconds -->
    <holdfast.java.opts>-XX:TieredStopAtLevel=1</holdfast.java.opts>
    <!-- true in the modules that start many nodes -->
    <holdfast.class.archive>false</holdfast.class.archive>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <systemPropertyVariables>
              <holdfast.distribution>${holdfast.distribution}</holdfast.distribution>
              <holdfast.java.opts>${holdfast.java.opts}</holdfast.java.opts>
              <holdfast.class.archive>${holdfast.class.archive}</holdfast.class.archive>
            </systemPropertyVariables>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- needs Chromium, and downloads Playwright -->
      <id>interop</id>
      <modules><module>browser</module></modules>
    </profile>
  </profiles>
</project>
