<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>examples</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>state-volatile</artifactId>
  <name>Holdfast: state-volatile</name>
  <description>A State that ends with its component.</description>

  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>testkit</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
