<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>itests</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>itest-interop</artifactId>
  <name>Holdfast: interop with real peers</name>
  <description>The packed node with a real kubo behind it and a real ipfs-cluster-ctl before it; profile interop, folder of the peers in HOLDFAST_PEERS.</description>

  <properties>
    <holdfast.class.archive>true</holdfast.class.archive>
  </properties>

  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>itest-harness</artifactId><scope>test</scope></dependency>
    <!-- for the order of the build only: the tests read its tar.gz -->
    <dependency>
      <groupId>io.holdfast</groupId><artifactId>distribution</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>interop</id>
      <build>
        <plugins>
          <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
