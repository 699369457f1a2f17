<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>actormesh-consumer-tests</artifactId>
  <name>Actormesh consumer tests</name>
  <description>Builds standalone Maven projects against the artifacts of this build.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <forbiddenapis.skip>true</forbiddenapis.skip>
    <!-- Each test starts a Maven build and a node. -->
    <test.forks>1</test.forks>
    <!-- The timeout allows for the downloads of a build, on a machine that also runs other tests. -->
    <test.jvm.module>-Djunit.jupiter.execution.timeout.default=10m "-Dmaven.home=${maven.home}" "-Dmaven.repo=${settings.localRepository}"</test.jvm.module>
  </properties>

  <dependencies>
    <!-- Declared only so that Maven packages these artifacts before the tests run. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-state</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-grpc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-spring-boot-starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-archetype</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-gateway</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- TutorialTest runs this sample. The type keeps its logback.xml from the other tests. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-sample-greeter</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Evaluates the archetype's default property values in the same way as maven-archetype-plugin. -->
    <dependency>
      <groupId>org.apache.velocity</groupId>
      <artifactId>velocity-engine-core</artifactId>
      <version>2.4.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-model</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
