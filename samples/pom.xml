<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>actormesh-samples</artifactId>
  <name>Actormesh samples</name>
  <packaging>pom</packaging>

  <modules>
    <module>greeter</module>
    <module>storefront</module>
    <module>feed</module>
    <module>gallery</module>
    <module>mcp</module>
    <module>conduit</module>
    <module>webhooks</module>
    <module>resilience</module>
    <module>overload</module>
    <module>pipeline</module>
    <module>polyglot</module>
  </modules>

  <properties>
    <!-- Applications may read the system clock and print to the console. -->
    <forbiddenapis.skip>true</forbiddenapis.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- These tests run concurrently with the integration tests, whose nodes become unreachable if they are starved
         of CPU. -->
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <!-- This sample is a standalone project, and not a module. -->
              <include>spring-boot/src/*/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Re-enables annotation processing, which the quick profile disables. -->
          <proc combine.self="override"/>
          <annotationProcessorPaths combine.children="append">
            <!-- The annotation processor that extracts Javadoc for openapi.json. It does not need the runtime's
                 dependencies. -->
            <path>
              <groupId>io.actormesh</groupId>
              <artifactId>actormesh-runtime</artifactId>
              <version>${project.version}</version>
              <exclusions>
                <exclusion>
                  <groupId>*</groupId>
                  <artifactId>*</artifactId>
                </exclusion>
              </exclusions>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
