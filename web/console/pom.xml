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
  <artifactId>barnabas-console</artifactId>

  <properties>
    <!-- Only the second compiler makes password hashing fast. -->
    <test.compiler>${test.both.compilers}</test.compiler>
    <slow.tests.phase>integration-test</slow.tests.phase>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-client</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-observability</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-http</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-network</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-metadata</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-schema</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency>
      <groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId>
      <!-- Its JSON library needs ASM only to map beans, which the SDK never does. -->
      <exclusions><exclusion><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The conformance tests start the same PostgreSQL. -->
            <id>tests</id>
            <goals><goal>test-jar</goal></goals>
            <!-- Maven wants the jar for proof/conformance even in a build that skips tests. -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- A driver lies beside the broker, and not on its class path. -->
            <id>drivers</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.13</version></artifactItem>
                <artifactItem><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>3.5.6</version></artifactItem>
                <artifactItem><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>8.0.33</version></artifactItem>
                <artifactItem><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>3.50.3.0</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/drivers</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
