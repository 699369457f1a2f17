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

  <artifactId>actormesh-cli</artifactId>
  <name>Actormesh cli</name>
  <description>meshctl, the command-line tool that inspects and manages a mesh through the admin port of any node.</description>

  <properties>
    <automatic.module.name>io.actormesh.meshctl</automatic.module.name>
    <main.class>io.actormesh.meshctl.Meshctl</main.class>
    <!-- A command-line tool may read the system clock, block and print to the console. -->
    <forbiddenapis.skip>true</forbiddenapis.skip>
    <test.jvm.shared>core</test.jvm.shared>
  </properties>

  <!-- meshctl has few dependencies and does not depend on the runtime, so that it starts quickly and works with
       other Actormesh versions. -->
  <dependencies>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <!-- Always builds the fat jar, because ShippedMeshctlTest runs it. -->
          <skip>false</skip>
          <!-- Uses a separate file, because tests depend on the module's regular jar. -->
          <finalName>meshctl</finalName>
          <shadedArtifactAttached>true</shadedArtifactAttached>
          <shadedClassifierName>all</shadedClassifierName>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
