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

  <artifactId>actormesh-runtime</artifactId>
  <name>Actormesh runtime</name>

  <properties>
    <automatic.module.name>io.actormesh.runtime.node</automatic.module.name>
    <!-- Downstream modules wait for this module, so nothing else runs concurrently with its tests. -->
    <test.forks>3</test.forks>
    <test.jvm.shared>core</test.jvm.shared>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-ingress</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-admin</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-cluster-membership</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-router</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-throttle</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The testkit module depends on this module, so these tests cannot use it. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-stream-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
