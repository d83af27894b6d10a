<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>itests</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>itest-harness</artifactId>
  <name>Holdfast: test harness</name>
  <description>Starts the packed distribution, talks to it, ends it. For tests only; never released.</description>
</project>
