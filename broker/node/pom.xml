<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>barnabas-node</artifactId>

  <properties>
    <slow.tests.phase>integration-test</slow.tests.phase>
    <!-- The modules that remain all wait for this one, so its tests take both cores. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-network</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-replication</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-metadata</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-coordinator</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-object-store</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-quorum</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-plugin</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-zookeeper</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-observability</artifactId></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.tinylog</groupId><artifactId>slf4j-tinylog</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.tinylog</groupId><artifactId>tinylog-impl</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The modules that are left all wait for this one, so its tests take both cores. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><forkCount>2</forkCount></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the features and the server start the same simulated broker. -->
            <id>tests</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
