<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh</artifactId>
    <version>${revision}</version>
  </parent>

  <!-- This POM only aggregates. The artifact that applications depend on, actormesh-runtime, is built in node/. -->
  <artifactId>actormesh-runtime-modules</artifactId>
  <name>Actormesh runtime modules</name>
  <packaging>pom</packaging>

  <modules>
    <module>contract</module>
    <module>platform</module>
    <module>tls</module>
    <module>replay</module>
    <module>codec</module>
    <module>link</module>
    <module>telemetry</module>
    <module>policy</module>
    <module>call</module>
    <module>egress</module>
    <module>durable</module>
    <module>http</module>
    <module>auth</module>
    <module>ingress</module>
    <module>dashboard</module>
    <module>admin</module>
    <module>node</module>
    <module>testkit</module>
    <module>state</module>
    <module>grpc</module>
    <module>validation</module>
    <module>client</module>
    <module>spring-boot</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
</project>
