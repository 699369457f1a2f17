<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- This POM has no parent, because a project that imports a BOM also imports the versions that its parent
       manages. The root POM inherits from this POM, so each version is declared only once. -->
  <groupId>io.actormesh</groupId>
  <artifactId>actormesh-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Actormesh BOM</name>
  <description>Manages the versions of the Actormesh modules and of the libraries that must be compatible with them.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <properties>
    <!-- Pekko fails to start if its core modules have different versions, so they share one version property. -->
    <scala.binary.version>2.13</scala.binary.version>
    <!-- The highest patch release that Pekko, Pekko HTTP or jackson-module-scala was built against. -->
    <scala.version>2.13.18</scala.version>
    <pekko.version>1.2.1</pekko.version>
    <pekko-http.version>1.3.0</pekko-http.version>
    <!-- All Pekko Management modules use this version. Older versions have a published vulnerability. -->
    <pekko-management.version>1.1.1</pekko-management.version>
    <!-- The native epoll transport must have the same version. -->
    <netty.version>4.2.21.Final</netty.version>
    <jackson.version>2.21.9</jackson.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-cluster-membership</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-router</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-throttle</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-contract</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-ingress</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-admin</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-dashboard</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-state</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-cli</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http-bom_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-management_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-management-cluster-bootstrap_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-management-cluster-http_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-management-pki_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-discovery-kubernetes-api_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-lease-kubernetes_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <!-- Lets Maven resolve the plugin prefix in `mvn spotless:apply`. Maven searches this POM first. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.46.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
