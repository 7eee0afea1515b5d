<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module: Aiven's plugin, with which Apache Kafka runs the tiered rows. It has a class loader of its own. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.barnabas</groupId>
  <artifactId>barnabas-benchmarks-kafka-tiering</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency><groupId>io.aiven</groupId><artifactId>tiered-storage-for-apache-kafka-core</artifactId><version>1.0.0</version></dependency>
  </dependencies>
</project>
