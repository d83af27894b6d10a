<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>style</artifactId>
    <version>0.2.0</version>
    <relativePath>config/pom.xml</relativePath>
  </parent>
  <artifactId>holdfast</artifactId>
  <packaging>pom</packaging>
  <name>Holdfast</name>
  <description>One pinset over many IPFS daemons: IPFS Cluster for the JVM, as a plug-in platform.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>config</module>
    <module>bundles</module>
    <module>features</module>
    <module>distribution/launcher</module>
    <module>distribution</module>
    <module>itests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- of the JVMs that run tests: most live for seconds, in which the optimising compiler costs more than it saves -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
    <!-- JUnit tag expressions: a plain build runs the quick tests and a smoke test of the packed node -->
    <unit.tags>!slow</unit.tags>
    <integration.tags>smoke</integration.tags>
    <!-- fixed, so that a rebuild gives the same bytes -->
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>

    <!-- from 7.2 on, bnd leaves an unchanged jar alone, so a second build compiles nothing -->
    <bnd.version>7.2.1</bnd.version>
    <felix.framework.version>7.0.5</felix.framework.version>
    <felix.scr.version>2.2.18</felix.scr.version>
    <felix.configadmin.version>1.9.26</felix.configadmin.version>
    <felix.fileinstall.version>3.7.4</felix.fileinstall.version>
    <felix.metatype.version>1.2.4</felix.metatype.version>
    <felix.http.version>1.1.8</felix.http.version>
    <felix.servlet.version>6.1.0</felix.servlet.version>
    <gogo.runtime.version>1.1.6</gogo.runtime.version>
    <gogo.command.version>1.1.2</gogo.command.version>
    <gogo.jline.version>1.1.8</gogo.jline.version>
    <gogo.shell.version>1.1.4</gogo.shell.version>
    <jline.version>3.13.2</jline.version>
    <jackson.version>2.23.1</jackson.version>
    <jetty.version>12.1.16</jetty.version>
    <jspecify.version>1.0.0</jspecify.version>
    <protobuf.version>4.36.2</protobuf.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <mvstore.version>2.4.240</mvstore.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <netty.version>4.2.22.Final</netty.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <conscrypt.version>2.9.0</conscrypt.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jgroups.raft.version>1.1.4.Final</jgroups.raft.version>
    <junit.version>5.13.4</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.6</assertj.version>
    <!-- tests only: reads docker-compose.yml -->
    <snakeyaml.version>2.5</snakeyaml.version>
    <!-- tests only: the OpenAPI documents -->
    <json.schema.validator.version>2.0.8</json.schema.validator.version>
    <vertx.openapi.version>5.2.3</vertx.openapi.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.holdfast</groupId><artifactId>model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>spi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>unixfs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>tracker-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>api-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>rocksdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>conscrypt</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>jgroups</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>parts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>store-rocksdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>store-mvstore</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>consensus-local</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>consensus-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>keeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>tracker-durable</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>tracker-map</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>tracker-stateless</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>ipfs-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>ipfs-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>transfer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>libp2p</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>rpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>bitswap</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>api-rest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>api-proxy</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>api-pinsvc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>api-overview</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>web</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>deploy</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>events</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>monitor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>informers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>allocator-balanced</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>allocator-spread</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>itest-harness</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><version>${felix.framework.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId><version>${felix.scr.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId><version>${felix.configadmin.version}</version></dependency>
      <dependency>
        <groupId>org.apache.felix</groupId><artifactId>org.apache.felix.metatype</artifactId><version>${felix.metatype.version}</version>
        <!-- the bundle contains its XML parser -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.fileinstall</artifactId><version>${felix.fileinstall.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><version>${felix.servlet.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId><version>${gogo.runtime.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.command</artifactId><version>${gogo.command.version}</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId><version>1.3.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId><version>1.2.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.log</artifactId><version>1.5.0</version></dependency>
      <!-- not used here: other libraries ask for different versions of it -->
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><version>8.1.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><version>8.0.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.versioning</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.bundle</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.cm</artifactId><version>1.6.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.servlet</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>jakarta.servlet</groupId><artifactId>jakarta.servlet-api</artifactId><version>6.1.0</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2-mvstore</artifactId><version>${mvstore.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>${conscrypt.version}</version></dependency>
      <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>${jgroups.version}</version></dependency>
      <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>${jgroups.raft.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json.schema.validator.version}</version>
        <exclusions><exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <!-- for the JSON Schema of OpenAPI 3.1 in it -->
        <groupId>io.vertx</groupId><artifactId>vertx-openapi</artifactId><version>${vertx.openapi.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <!-- strings are put together by plain code: each place would else be linked at run time, which a start has no time for -->
            <compilerArgs><arg>-XDstringConcat=inline</arg><arg>-Xlint:all,-processing,-serial,-classfile,-try,-exports</arg><arg>-parameters</arg></compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.5.3</version>
          <configuration>
            <groups>${unit.tags}</groups>
            <!-- a test that hangs says which it is -->
            <systemPropertyVariables><junit.jupiter.execution.timeout.testable.method.default>15 m</junit.jupiter.execution.timeout.testable.method.default></systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>3.5.3</version>
          <configuration>
            <groups>${integration.tags}</groups>
            <systemPropertyVariables><junit.jupiter.execution.timeout.testable.method.default>15 m</junit.jupiter.execution.timeout.testable.method.default></systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.7.1</version></plugin>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>biz.aQute.bnd</groupId><artifactId>bnd-maven-plugin</artifactId><version>${bnd.version}</version>
          <extensions>true</extensions>
          <executions>
            <execution>
              <id>jar</id>
              <goals><goal>jar</goal></goals>
              <configuration>
                <bnd><![CDATA[
Bundle-SymbolicName: io.holdfast.$(project.artifactId)
Bundle-Name: Holdfast $(project.artifactId)
Bundle-Vendor: Holdfast
Bundle-License: Apache-2.0
-noextraheaders: true
-reproducible: true
-dsannotations-options: norequirements
-noimportjava: true
Import-Package: !org.jspecify.annotations,*
]]></bnd>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>biz.aQute.bnd</groupId><artifactId>bnd-resolver-maven-plugin</artifactId><version>${bnd.version}</version></plugin>
        <plugin><groupId>biz.aQute.bnd</groupId><artifactId>bnd-export-maven-plugin</artifactId><version>${bnd.version}</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[17,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- exactly the tests that a plain build leaves out -->
      <id>slow</id>
      <properties><unit.tags>slow</unit.tags><integration.tags>!smoke</integration.tags></properties>
    </profile>
    <profile>
      <!-- as "slow"; the modules add their tests with real peers -->
      <id>interop</id>
      <properties><unit.tags>slow</unit.tags><integration.tags>!smoke</integration.tags></properties>
    </profile>
    <!-- a test that is named on the command line runs, whatever its tags -->
    <profile>
      <id>named-unit-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><unit.tags/></properties>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><integration.tags/></properties>
    </profile>
  </profiles>
</project>
