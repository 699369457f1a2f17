<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh-samples</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>actormesh-sample-storefront</artifactId>
  <name>Actormesh sample: storefront</name>

  <properties>
    <main.class>io.actormesh.samples.storefront.StorefrontApp</main.class>
  </properties>

  <dependencies>
    <!-- Serves the operations with default routes as gRPC methods too. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-grpc</artifactId>
    </dependency>
    <!-- Required by the service that uses persistent actors. -->
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-state</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>storefront</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
