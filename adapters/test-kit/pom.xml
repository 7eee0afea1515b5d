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
  <artifactId>barnabas-test</artifactId>
  <name>barnabas-test</name>
  <description>Starts Kafka-compatible Barnabas brokers in tests, with JUnit and Spring.</description>

  <properties>
    <main.release>17</main.release>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <server.folder>${project.build.outputDirectory}/io/barnabas/test/server</server.folder>
    <!-- The oldest lines that the kit serves. Spring 7's tests need JUnit 6. -->
    <junit.version>5.14.4</junit.version>
    <oldest.spring.version>6.2.19</oldest.spring.version>
    <slow.tests.phase>integration-test</slow.tests.phase>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><optional>true</optional></dependency>
    <!-- Packed into the jar, so that nothing of it reaches the user's class path. -->
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-server</artifactId><scope>provided</scope></dependency>
    <!-- Used only where the application has them. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${oldest.spring.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${oldest.spring.version}</version><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId><version>${spring-kafka.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot</artifactId><version>3.5.16</version><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>server</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <!-- Tests, Spring, the logger and what only the console needs. Not by scope: the BOM of Netty overrides that. -->
              <excludeGroupIds>org.junit,org.opentest4j,org.apiguardian,org.assertj,net.bytebuddy,org.springframework,io.micrometer,org.tinylog,com.h2database,com.nimbusds,net.minidev,com.github.stephenc.jcip,org.eclipse.angus,jakarta</excludeGroupIds>
              <excludeArtifactIds>barnabas-property</excludeArtifactIds>
              <outputDirectory>${server.folder}</outputDirectory>
              <outputFile>${server.folder}/class-path</outputFile>
              <prefix>server</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><compress>false</compress></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
