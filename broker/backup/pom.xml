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
  <artifactId>barnabas-backup</artifactId>

  <properties>
    <slow.tests.phase>integration-test</slow.tests.phase>
    <!-- The modules that remain all wait for this one, so its tests take both cores. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-node</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-remote-log</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The assembly, and all modules after it, wait for this one, so its tests take both cores. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>slow-tests</id>
            <configuration><forkCount>2</forkCount></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of mirroring restore the same simulated node. -->
            <id>tests</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
