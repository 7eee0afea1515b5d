<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module: names the Apache Kafka server that `proof/benchmarks/run` fetches to compare with. On its own, so that
     the versions of the house's dependencyManagement do not replace the ones Kafka was released with. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.barnabas</groupId>
  <artifactId>barnabas-benchmarks-apache-kafka</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <apache.kafka.version>4.4.0</apache.kafka.version>
    <log4j.version>2.25.3</log4j.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${apache.kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>${apache.kafka.version}</version>
    </dependency>
    <!-- The logging back end of Kafka's own distribution, which the published artifact leaves to its user. -->
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-slf4j-impl</artifactId>
      <version>${log4j.version}</version>
    </dependency>
  </dependencies>
</project>
