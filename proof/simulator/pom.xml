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
  <artifactId>barnabas-simulator</artifactId>

  <properties>
    <!-- Simulations run long enough for the second compiler. -->
    <test.compiler>${test.both.compilers}</test.compiler>
    <slow.tests.phase>integration-test</slow.tests.phase>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-broker</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-client</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
