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
  <artifactId>barnabas-broker</artifactId>

  <!-- The node with all its features. src/main/resources/META-INF/services lists them. -->
  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-node</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-backup</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-mirror</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-schedule</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
