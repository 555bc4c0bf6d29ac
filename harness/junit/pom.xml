<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-junit</artifactId>
  <name>Faultline for JUnit</name>
  <description>The dependency for chaos tests in JUnit: the harness, the providers and the standard workloads, without any product driver.</description>

  <properties>
    <faultline.module>dev.faultline.junit</faultline.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>harness</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>faultline-providers</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>faultline-workloads-standard</artifactId>
      <!-- OptionalLibrary lists it. -->
      <exclusions>
        <exclusion>
          <groupId>net.thisptr</groupId>
          <artifactId>jackson-jq</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <!-- All that this jar holds. -->
    <resources>
      <resource>
        <directory>../..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>
</project>
