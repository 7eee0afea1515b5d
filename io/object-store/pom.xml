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
  <artifactId>barnabas-object-store</artifactId>

  <properties>
    <http.jars>apache5-client,http-client-spi,metrics-spi,utils,utils-lite,httpclient5,httpcore5,httpcore5-h2,reactive-streams</http.jars>
    <slow.tests.phase>integration-test</slow.tests.phase>
  </properties>

  <dependencies>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-environment</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-config</artifactId></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-security</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Provided, so that they are on nobody's class path. CloudClasses loads them from target/stores or libs/stores. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws-sdk.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId><version>${aws-sdk.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.azure</groupId><artifactId>azure-identity</artifactId><version>${azure-identity.version}</version><scope>provided</scope>
      <!-- Another HTTP client, and the key rings of desktops. Jackson's parts come with our version of databind. -->
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>azure-core-http-netty</artifactId></exclusion>
        <exclusion><groupId>net.java.dev.jna</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>com.google.auth</groupId><artifactId>google-auth-library-oauth2-http</artifactId><version>${google-auth.version}</version><scope>provided</scope>
      <!-- Another HTTP client, and annotations. -->
      <exclusions>
        <exclusion><groupId>org.apache.httpcomponents</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>auto-value-annotations</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>jsr305</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>listenablefuture</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-simulated-environment</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.barnabas</groupId><artifactId>barnabas-property</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <includeScope>provided</includeScope>
          <prefix>.</prefix>
          <fileSeparator>/</fileSeparator>
          <pathSeparator>:</pathSeparator>
        </configuration>
        <executions>
          <execution>
            <!-- build/try asks for the whole class path of the tests. -->
            <id>default-cli</id>
            <configuration combine.self="override">
              <includeScope>test</includeScope>
            </configuration>
          </execution>
          <execution>
            <id>sdk</id>
            <phase>generate-resources</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/stores</outputDirectory>
              <outputFile>${project.build.directory}/stores/class-path</outputFile>
            </configuration>
          </execution>
          <!-- The jars that each store opens. -->
          <execution>
            <id>s3</id>
            <phase>generate-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeGroupIds>software.amazon,org.apache.httpcomponents,org.reactivestreams</includeGroupIds>
              <outputFile>${project.build.directory}/stores/s3.path</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>azure</id>
            <phase>generate-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeArtifactIds>${http.jars},azure-core,azure-identity,azure-json,azure-xml,msal4j,msal4j-persistence-extension,reactor-core,jackson-annotations,jackson-core,jackson-databind,jackson-datatype-jsr310</includeArtifactIds>
              <outputFile>${project.build.directory}/stores/azure.path</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>gcs</id>
            <phase>generate-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeArtifactIds>${http.jars},google-auth-library-credentials,google-auth-library-oauth2-http,google-http-client,google-http-client-gson,api-common,gson,guava,failureaccess,grpc-api,opencensus-api,opencensus-contrib-http-util</includeArtifactIds>
              <outputFile>${project.build.directory}/stores/gcs.path</outputFile>
            </configuration>
          </execution>
          <execution>
            <!-- For the archive's bill of materials. -->
            <id>coordinates</id>
            <phase>package</phase>
            <goals><goal>list</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/stores/coordinates</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
