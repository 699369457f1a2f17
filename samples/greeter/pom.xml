<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh-samples</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>actormesh-sample-greeter</artifactId>
  <name>Actormesh sample: greeter</name>

  <properties>
    <main.class>io.actormesh.samples.greeter.GreeterApp</main.class>
  </properties>

  <build>
    <finalName>greeter</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
