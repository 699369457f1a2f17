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

  <artifactId>actormesh-admin</artifactId>
  <name>Actormesh admin</name>

  <properties>
    <automatic.module.name>io.actormesh.runtime.admin</automatic.module.name>
    <test.jvm.shared>core</test.jvm.shared>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-core</artifactId>
    </dependency>
    <!-- The static dashboard files, which are served on the admin port. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-dashboard</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-http_${scala.binary.version}</artifactId>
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
      <artifactId>pekko-http-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.swagger.parser.v3</groupId>
      <artifactId>swagger-parser-v3</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
