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

  <artifactId>actormesh-codec</artifactId>
  <name>Actormesh codec</name>

  <properties>
    <automatic.module.name>io.actormesh.runtime.codec</automatic.module.name>
    <test.jvm.shared>core</test.jvm.shared>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>com.esotericsoftware</groupId>
      <artifactId>kryo</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Brings Pekko's Jackson serializer and Jackson's modules, with which the tests compare the codecs. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-cluster-membership</artifactId>
      <scope>test</scope>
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
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
