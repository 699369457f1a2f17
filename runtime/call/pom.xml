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

  <artifactId>actormesh-call</artifactId>
  <name>Actormesh call</name>

  <properties>
    <automatic.module.name>io.actormesh.runtime.call</automatic.module.name>
    <test.forks>3</test.forks>
    <test.jvm.shared>core</test.jvm.shared>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-policy</artifactId>
    </dependency>
    <dependency>
      <groupId>io.actormesh</groupId>
      <artifactId>actormesh-telemetry</artifactId>
    </dependency>
    <!-- Only the sharding adapters use it, and the applications that need them already have it. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_${scala.binary.version}</artifactId>
      <optional>true</optional>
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
            </includes>
          </java>
        </configuration>
      </plugin>
      <!-- The modules call and durable share the host's fixtures as sources, because a test jar would be missing from
           builds that skip the tests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${project.basedir}/src/fixtures/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
