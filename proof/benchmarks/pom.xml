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
  <artifactId>barnabas-benchmarks</artifactId>

  <properties>
    <slow.tests.phase>integration-test</slow.tests.phase>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-protocol</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-network</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-client</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-record</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-metadata</artifactId><scope>provided</scope></dependency>
    <!-- For SimulatedBill, which has a JVM of its own: they stay off the generator's class path. -->
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>io.barnabas</groupId><artifactId>barnabas-broker</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>org.tinylog</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-log</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-replication</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-remote-log</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For the run script, which starts the comparison outside Maven. -->
            <id>runtime-class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/runtime.classpath</outputFile>
            </configuration>
          </execution>
          <execution>
            <!-- For the jmh script and SimulatedBill. -->
            <id>test-class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>test</includeScope>
              <outputFile>${project.build.directory}/jmh.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
