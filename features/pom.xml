<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>features</artifactId>
  <packaging>pom</packaging>
  <name>Holdfast: features</name>
  <description>The candidate bundles the features are resolved from; what belongs to which feature is in the feature.bnd files.</description>

  <dependencies>
    <!-- base -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.metatype</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.fileinstall</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.command</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>model</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>spi</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>parts</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>cluster</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>console</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>shell</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>deploy</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>monitor</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>informers</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>allocator-balanced</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>allocator-spread</artifactId></dependency>
    <!-- store -->
    <dependency><groupId>io.holdfast</groupId><artifactId>rocksdb</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>store-rocksdb</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>store-mvstore</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>state</artifactId></dependency>
    <!-- consensus -->
    <dependency><groupId>io.holdfast</groupId><artifactId>consensus-local</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>consensus-raft</artifactId></dependency>
    <!-- tracker -->
    <dependency><groupId>io.holdfast</groupId><artifactId>keeper</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>tracker-durable</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>tracker-map</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>tracker-stateless</artifactId></dependency>
    <!-- ipfs -->
    <dependency><groupId>io.holdfast</groupId><artifactId>unixfs</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>ipfs-http</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>ipfs-embedded</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>transfer</artifactId></dependency>
    <!-- network -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>conscrypt</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>libp2p</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>rpc</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>bitswap</artifactId></dependency>
    <!-- rest -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>http</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>api-rest</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>api-proxy</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>api-pinsvc</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>api-overview</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>web</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>metrics</artifactId></dependency>
  </dependencies>
</project>
