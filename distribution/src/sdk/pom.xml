<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.holdfast</groupId>
  <artifactId>sdk</artifactId>
  <version>${project.version}</version>
  <packaging>pom</packaging>
  <description>"mvn -f sdk" in the distribution installs model, spi, testkit and their parent poms into the local Maven repository.</description>

  <build>
    <defaultGoal>validate</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-install-plugin</artifactId><version>3.1.4</version>
        <executions>
          <execution>
            <id>style</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>style.pom</file><pomFile>style.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>holdfast</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>holdfast.pom</file><pomFile>holdfast.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>bundles</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>bundles.pom</file><pomFile>bundles.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>model</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>../bundles/model-${project.version}.jar</file><pomFile>model.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>spi</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>../bundles/spi-${project.version}.jar</file><pomFile>spi.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>testkit</id><phase>validate</phase><goals><goal>install-file</goal></goals>
            <configuration><file>testkit-${project.version}.jar</file><pomFile>testkit.pom</pomFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
