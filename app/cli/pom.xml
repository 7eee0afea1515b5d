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
  <artifactId>barnabas-cli</artifactId>

  <properties>
    <!-- Whose native libraries the assembly keeps. The Dockerfile may name another. -->
    <assembly.processor>${os.arch}</assembly.processor>
    <!-- None under ./mvnw test, which must leave the jars of a running broker alone. -->
    <assembly.phase>package</assembly.phase>
    <slow.tests.phase>integration-test</slow.tests.phase>
    <!-- Its tests mostly wait, and other modules wait for them. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-client</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-log</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-metadata</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-quorum</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-server</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>barnabas-cli</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <outputDirectory>${project.build.directory}/jars</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- target/jars holds every jar that a running broker or tool needs, and class-path names them in order. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/jars</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <prefix>jars</prefix>
              <pathSeparator>:</pathSeparator>
              <outputFile>${project.build.directory}/jars/class-path</outputFile>
              <regenerateFile>true</regenerateFile>
            </configuration>
          </execution>
          <execution>
            <!-- For the archive's bill of materials. -->
            <id>coordinates</id>
            <phase>package</phase>
            <goals><goal>list</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/jars/coordinates</outputFile>
            </configuration>
          </execution>
          <execution>
            <!-- ZooKeeper comes along with what it needs beside our own jars; only who needs it has it on the class path. -->
            <id>zookeeper</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/jars/zookeeper</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>${zookeeper.version}</version></artifactItem>
                <artifactItem><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.2.30</version></artifactItem>
                <artifactItem><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.11.0</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- What bin/launch runs and the archive holds. -->
            <id>assembly</id>
            <phase>${assembly.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-Dos.arch=${assembly.processor}</argument>
                <argument>${project.basedir}/src/assembly/AssembleLibraries.java</argument>
                <argument>${project.build.directory}/jars</argument>
                <argument>${project.build.directory}/assembly/libs</argument>
                <argument>${project.basedir}/../../build/archive/licenses/README.md</argument>
                <argument>${project.basedir}/../../io/object-store/target/stores</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
