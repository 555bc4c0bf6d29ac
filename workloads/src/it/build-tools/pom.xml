<?xml version="1.0" encoding="UTF-8"?>
<!-- ReleasedLibrariesIT builds this project under each Spring Boot parent, with and without the profile "faultline". -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.5.16</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>build-tools</artifactId>
  <version>1</version>

  <properties>
    <!-- It fails on purpose, for the test of Gradle. -->
    <surefire.excludes>**/OverlookedTest.java</surefire.excludes>
  </properties>

  <repositories>
    <repository>
      <id>faultline</id>
      <url>${project.baseUri}faultline-repository</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webflux</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>faultline</id>
      <dependencyManagement>
        <dependencies>
          <dependency>
            <groupId>dev.faultline</groupId>
            <artifactId>faultline-bom</artifactId>
            <version>${faultline.version}</version>
            <type>pom</type>
            <scope>import</scope>
          </dependency>
        </dependencies>
      </dependencyManagement>
      <dependencies>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>faultline-junit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>faultline-compose</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>faultline-etcd</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>faultline-kafka</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>faultline-simulation</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
