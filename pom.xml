<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- The BOM manages the dependency versions that applications also need. -->
  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh-bom</artifactId>
    <version>${revision}</version>
    <relativePath>tools/bom/pom.xml</relativePath>
  </parent>

  <artifactId>actormesh</artifactId>
  <packaging>pom</packaging>
  <name>Actormesh</name>
  <description>A service mesh for Pekko typed actors: service registry, load balancing, rate limiting and transport.</description>

  <modules>
    <module>tools/bom</module>
    <module>tests/support</module>
    <module>tests/fixtures</module>
    <module>throttle</module>
    <module>cluster-membership</module>
    <module>router</module>
    <module>runtime</module>
    <module>tools/archetype</module>
    <module>tools/cli</module>
    <module>tools/gateway</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- The fat jar of a sample or tool replaces the module's regular jar. Always rebuild the regular jar;
         otherwise the fat jar of the previous build would be packed into the new fat jar. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
    <!-- Each library overrides this name. Samples and tests keep it, because nothing depends on them as a module. -->
    <automatic.module.name>io.actormesh.unpublished</automatic.module.name>

    <kryo.version>5.6.2</kryo.version>
    <pekko-persistence-jdbc.version>1.1.1</pekko-persistence-jdbc.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <hikari.version>7.1.0</hikari.version>
    <h2.version>2.4.240</h2.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>3.5.11</mariadb.version>
    <kafka.version>4.4.0</kafka.version>
    <micrometer.version>1.17.1</micrometer.version>
    <!-- Must match the version that micrometer-registry-prometheus depends on. -->
    <prometheus-metrics.version>1.7.0</prometheus-metrics.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <nimbus-jose-jwt.version>10.5</nimbus-jose-jwt.version>
    <!-- The version of both protobuf-java and protoc. It is not in the BOM, so an application can choose its own. -->
    <protobuf.version>4.33.5</protobuf.version>
    <opentelemetry.version>1.67.0</opentelemetry.version>
    <hibernate-validator.version>8.0.6.Final</hibernate-validator.version>
    <expressly.version>5.0.0</expressly.version>
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-boot-health.version>4.0.10</spring-boot-health.version>
    <spring.version>6.2.19</spring.version>
    <spring-security.version>6.5.11</spring-security.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.19</slf4j.version>
    <logback.version>1.6.8</logback.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jetbrains-annotations.version>26.1.0</jetbrains-annotations.version>

    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.4.1</archunit.version>
    <maven-model.version>3.9.11</maven-model.version>
    <jmh.version>1.37</jmh.version>
    <swagger-parser.version>2.1.31</swagger-parser.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <playwright.version>1.60.0</playwright.version>
    <grpc.version>1.85.0</grpc.version>
    <h2spec.version>0.6</h2spec.version>
    <kubernetes-mock.version>7.4.0</kubernetes-mock.version>
    <concurrency-limits.version>0.5.4</concurrency-limits.version>
    <reactive-streams-tck.version>1.0.4</reactive-streams-tck.version>
    <opentelemetry-proto.version>1.9.0-alpha</opentelemetry-proto.version>

    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.13.8</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>

    <xlint>-Xlint:all,-processing,-serial,-classfile</xlint>
    <!-- InvalidBlockTag is off because it rejects the standard Javadoc tag @hidden. -->
    <errorprone.plugin>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:HandleTestAssertionLibraries=true -Xep:UnusedVariable:ERROR -Xep:UnusedMethod:ERROR -Xep:MissingOverride:ERROR -Xep:InvalidBlockTag:OFF</errorprone.plugin>
    <!-- The options of every test JVM. C2 compilation and heap resizing cost more than they save in a test run. Netty
         tracks every buffer for leaks. acquireAndReleaseOnly reduces the test time by about 10%; remove it to see where
         a leaked buffer was accessed. A node sets allowRestrictedHeaders at startup, which is too late if an earlier
         test has used the HTTP client. -->
    <test.jvm.options>-ea -Xmx1g -Xms512m -Xmn300m -XX:MetaspaceSize=200m -XX:ReservedCodeCacheSize=200m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dio.netty.leakDetection.level=paranoid -Dio.netty.leakDetection.acquireAndReleaseOnly=true -Dio.netty.tryReflectionSetAccessible=true -Djdk.httpclient.allowRestrictedHeaders=host --add-opens java.base/java.nio=ALL-UNNAMED --add-opens java.base/jdk.internal.misc=ALL-UNNAMED</test.jvm.options>
    <!-- Additional options that the tests of one module need. -->
    <test.jvm.module/>
    <!-- ./test runs the modules that have the same value in the same JVMs, with all their class paths. The optional
         modules register service providers that change every node, so they use "optional" and the others "core". -->
    <test.jvm.shared/>
    <!-- Additional arguments for the test JVM. The newer-jdk profile sets this property. -->
    <test.jvm.extra/>
    <!-- The options that ./test selects for this machine. -->
    <test.jvm.machine/>
    <!-- Maven runs the quick suite, unless -Dtest or one of the profiles "all" and "soak" selects other tests. -->
    <test.excludedGroups>extended,full,release,soak</test.excludedGroups>
    <test.short>true</test.short>
    <test.output.redirect>true</test.output.redirect>
    <test.forks>2</test.forks>
    <!-- Set to true to skip the fat jars of the samples and benchmarks, which take 30 seconds to build and are not
         needed by any test. -->
    <fat-jars.skip>false</fat-jars.skip>
    <!-- Prevents `-Dtest=SomeTest -pl runtime/node -am` from failing in modules that do not contain the test. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-test-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.actormesh</groupId>
        <artifactId>actormesh-test-fixtures</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>com.esotericsoftware</groupId>
        <artifactId>kryo</artifactId>
        <version>${kryo.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-jdbc_${scala.binary.version}</artifactId>
        <version>${pekko-persistence-jdbc.version}</version>
      </dependency>
      <dependency>
        <groupId>com.zaxxer</groupId>
        <artifactId>HikariCP</artifactId>
        <version>${hikari.version}</version>
      </dependency>
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>${cron-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2</artifactId>
        <version>${h2.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <groupId>org.mariadb.jdbc</groupId>
        <artifactId>mariadb-java-client</artifactId>
        <version>${mariadb.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus-metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus-jose-jwt.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <!-- Validates the openapi.json that the ingress serves. -->
      <dependency>
        <groupId>io.swagger.parser.v3</groupId>
        <artifactId>swagger-parser-v3</artifactId>
        <version>${swagger-parser.version}</version>
      </dependency>
      <!-- Validates ingress responses against the schemas in openapi.json. -->
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
        <exclusions>
          <!-- The validator declares a newer Jackson version, but works with ours. -->
          <exclusion>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Drives the browser in the web UI tests. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <!-- The Kubernetes object model and a mock API server, for tests. -->
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client</artifactId>
        <version>${kubernetes-mock.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-server-mock</artifactId>
        <version>${kubernetes-mock.version}</version>
        <exclusions>
          <!-- The mock server needs Bouncy Castle only for its TLS certificate, and depends on it with a version
               range, which would make the build non-reproducible. -->
          <exclusion>
            <groupId>org.bouncycastle</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Used by the consumer tests to build standalone Maven projects. -->
      <dependency>
        <groupId>org.apache.maven</groupId>
        <artifactId>maven-model</artifactId>
        <version>${maven-model.version}</version>
      </dependency>
      <!-- The baseline that the adaptive concurrency limits are compared with. -->
      <dependency>
        <groupId>com.netflix.concurrency-limits</groupId>
        <artifactId>concurrency-limits-core</artifactId>
        <version>${concurrency-limits.version}</version>
      </dependency>
      <dependency>
        <groupId>org.reactivestreams</groupId>
        <artifactId>reactive-streams-tck</artifactId>
        <version>${reactive-streams-tck.version}</version>
      </dependency>
      <!-- The OTLP message types, which tests use to decode exported traces. -->
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.code.findbugs</groupId>
            <artifactId>jsr305</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Dependencies of every module: the annotations for static analysis and the test libraries. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <!-- Provides @ApiStatus.Internal. IDEs read it from the class files, so applications do not need the jar. -->
    <dependency>
      <groupId>org.jetbrains</groupId>
      <artifactId>annotations</artifactId>
      <version>${jetbrains-annotations.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>

    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <archive>
              <manifestEntries>
                <Automatic-Module-Name>${automatic.module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>

        <!-- Builds an executable fat jar. Each Pekko jar has a reference.conf that includes a version.conf. These
             files must be concatenated, or the node fails to start. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <skip>${fat-jars.skip}</skip>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/maven/**</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <exclude>module-info.class</exclude>
                  <exclude>META-INF/DEPENDENCIES</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>reference.conf</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>version.conf</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/io.netty.versions.properties</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                <resource>META-INF/LICENSE</resource>
                <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                <addHeader>false</addHeader>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                <mainClass>${main.class}</mainClass>
                <manifestEntries>
                  <Implementation-Version>${project.version}</Implementation-Version>
                  <Multi-Release>true</Multi-Release>
                  <Add-Opens>java.base/java.nio java.base/jdk.internal.misc</Add-Opens>
                  <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                </manifestEntries>
              </transformer>
            </transformers>
          </configuration>
          <executions>
            <execution>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <!-- dependencyConvergence is too strict: it fails on Pekko's own dependency tree. -->
                <requireUpperBoundDeps/>
                <requirePluginVersions/>
                <banDuplicatePomDependencyVersions/>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.lz4:lz4-java</exclude>
                  </excludes>
                  <message>Exclude org.lz4:lz4-java, which is unmaintained. at.yawk.lz4:lz4-java has the same classes.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Checks the formatting. Run `mvn spotless:apply` to fix violations. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <!-- This step also removes unused imports. -->
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
            <formatAnnotations/>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>validate</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- Runs javac with Error Prone and NullAway, and treats all warnings as errors. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-parameters</arg>
            <arg>${xlint}</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>${errorprone.plugin}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${errorprone.version}</version>
            </path>
            <path>
              <groupId>com.uber.nullaway</groupId>
              <artifactId>nullaway</artifactId>
              <version>${nullaway.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>

      <!-- Scans the bytecode for forbidden API calls. Bound to process-classes to fail before the tests run. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>3.10</version>
        <configuration>
          <signaturesFiles>
            <signaturesFile>${maven.multiModuleProjectDirectory}/build-config/forbidden.txt</signaturesFile>
          </signaturesFiles>
          <!-- The signatures include Pekko classes, but some modules do not depend on Pekko. -->
          <ignoreSignaturesOfMissingClasses>true</ignoreSignaturesOfMissingClasses>
          <bundledSignatures>
            <bundledSignature>jdk-unsafe</bundledSignature>
            <bundledSignature>jdk-deprecated</bundledSignature>
            <bundledSignature>jdk-non-portable</bundledSignature>
            <bundledSignature>jdk-system-out</bundledSignature>
          </bundledSignatures>
          <suppressAnnotations>
            <suppressAnnotation>**.SuppressForbidden</suppressAnnotation>
          </suppressAnnotations>
        </configuration>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <!-- Most tests spend their time waiting, so test classes run concurrently in separate JVMs. -->
          <forkCount>${test.forks}</forkCount>
          <reuseForks>true</reuseForks>
          <!-- Node logs are written to target/surefire-reports/*-output.txt. -->
          <redirectTestOutputToFile>${test.output.redirect}</redirectTestOutputToFile>
          <trimStackTrace>false</trimStackTrace>
          <excludedGroups>${test.excludedGroups}</excludedGroups>
          <argLine>${test.jvm.options} ${test.jvm.module} ${test.jvm.extra} -Dtest.short=${test.short} -Djqwik.database=target/jqwik-database-${surefire.forkNumber}</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Adds the modules that are not published: integration tests, samples, the driver of ./demo and benchmarks. -->
    <profile>
      <id>whole</id>
      <activation>
        <property>
          <name>!published</name>
        </property>
      </activation>
      <modules>
        <module>tests/runner</module>
        <module>tests/multi-jvm</module>
        <module>tests/in-process</module>
        <module>tests/durable</module>
        <module>tests/api</module>
        <module>tests/consumer</module>
        <module>samples</module>
        <module>tools/demo</module>
        <module>benchmarks</module>
      </modules>
    </profile>

    <!-- `mvn install -Dpublished` builds only the published artifacts, with sources and Javadoc. It skips tests and
         static analysis, because some of the analysis tools fail on newer JDKs. -->
    <profile>
      <id>published</id>
      <activation>
        <property>
          <name>published</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <spotless.check.skip>true</spotless.check.skip>
        <forbiddenapis.skip>true</forbiddenapis.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>false</showWarnings>
              <proc>none</proc>
              <compilerArgs combine.self="override">
                <arg>-parameters</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <detectJavaApiLink>false</detectJavaApiLink>
              <notimestamp>true</notimestamp>
              <!-- Uses the class path, because some Pekko jars have no valid module name. -->
              <legacyMode>true</legacyMode>
              <!-- The documented classes refer to internal ones, which are resolved from the module's own jar. -->
              <additionalDependencies>
                <additionalDependency>
                  <groupId>${project.groupId}</groupId>
                  <artifactId>${project.artifactId}</artifactId>
                  <version>${project.version}</version>
                </additionalDependency>
              </additionalDependencies>
              <!-- The packages that contain API. ApiBoundaryTest compares this list with the annotations. -->
              <sourceFileIncludes>
                <include>io/actormesh/client/*.java</include>
                <include>io/actormesh/grpc/client/*.java</include>
                <include>io/actormesh/grpc/metadata/*.java</include>
                <include>io/actormesh/grpc/proto/*.java</include>
                <include>io/actormesh/grpc/testkit/*.java</include>
                <include>io/actormesh/membership/*.java</include>
                <include>io/actormesh/router/*.java</include>
                <include>io/actormesh/router/cluster/*.java</include>
                <include>io/actormesh/runtime/call/*.java</include>
                <include>io/actormesh/runtime/client/*.java</include>
                <include>io/actormesh/runtime/config/*.java</include>
                <include>io/actormesh/runtime/contract/*.java</include>
                <include>io/actormesh/runtime/controller/*.java</include>
                <include>io/actormesh/runtime/entity/*.java</include>
                <include>io/actormesh/runtime/events/*.java</include>
                <include>io/actormesh/runtime/external/*.java</include>
                <include>io/actormesh/runtime/failure/*.java</include>
                <include>io/actormesh/runtime/health/*.java</include>
                <include>io/actormesh/runtime/host/*.java</include>
                <include>io/actormesh/runtime/ingress/*.java</include>
                <include>io/actormesh/runtime/lane/*.java</include>
                <include>io/actormesh/runtime/node/*.java</include>
                <include>io/actormesh/runtime/reminder/*.java</include>
                <include>io/actormesh/runtime/view/*.java</include>
                <include>io/actormesh/spring/*.java</include>
                <include>io/actormesh/testkit/*.java</include>
                <include>io/actormesh/testkit/jvm/*.java</include>
                <include>io/actormesh/throttle/*.java</include>
                <include>io/actormesh/throttle/adaptive/*.java</include>
                <include>io/actormesh/throttle/stream/*.java</include>
              </sourceFileIncludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- `mvn package -Dquick` builds executable jars as fast as possible, for ./demo and benchmarks/run. Executions
         are bound to phase "none" instead of being skipped, which also avoids downloading their plugins and the
         test libraries. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>false</showWarnings>
              <proc>none</proc>
              <compilerArgs combine.self="override">
                <arg>-parameters</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The quick suite as ./test runs it without options. It omits the formatter and Error Prone, which take much
         longer than compilation. It uses fewer test JVMs, because each one needs several seconds to load Pekko. -->
    <profile>
      <id>basic</id>
      <properties>
        <test.forks>1</test.forks>
        <spotless.check.skip>true</spotless.check.skip>
        <errorprone.plugin/>
      </properties>
    </profile>

    <!-- Omits all static checks except for the warnings of javac. -->
    <profile>
      <id>unchecked</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <spotless.check.skip>true</spotless.check.skip>
        <forbiddenapis.skip>true</forbiddenapis.skip>
        <errorprone.plugin/>
      </properties>
    </profile>

    <!-- Builds for ./test: instead of running the tests, each module describes them to the runner in tests/runner. -->
    <profile>
      <id>runner</id>
      <properties>
        <test.modules>target/test-modules</test.modules>
        <test.description>${maven.multiModuleProjectDirectory}/${test.modules}/${project.artifactId}</test.description>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>test-class-path</id>
                <phase>test</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <outputFile>${test.description}/dependencies.txt</outputFile>
                  <outputEncoding>UTF-8</outputEncoding>
                  <!-- build-config/test-build.sh reads the time of this file as that of the module's last build. -->
                  <regenerateFile>true</regenerateFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>test-module</id>
                <phase>test</phase>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <configuration>
                  <outputDirectory>${test.description}</outputDirectory>
                  <propertiesEncoding>UTF-8</propertiesEncoding>
                  <useDefaultDelimiters>true</useDefaultDelimiters>
                  <resources>
                    <resource>
                      <directory>${maven.multiModuleProjectDirectory}/build-config</directory>
                      <filtering>true</filtering>
                      <includes>
                        <include>test-module.properties</include>
                      </includes>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Includes the slow tests, which are tagged "extended" or "full". -->
    <profile>
      <id>all</id>
      <properties>
        <test.excludedGroups>release,soak</test.excludedGroups>
        <test.short>false</test.short>
      </properties>
    </profile>

    <!-- Also includes the tests of the release check, and the long-running tests, which are tagged "soak". -->
    <profile>
      <id>soak</id>
      <properties>
        <test.excludedGroups/>
        <test.short>false</test.short>
      </properties>
    </profile>

    <!-- Runs the tests that -Dtest names in any tier, as an IDE does. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.excludedGroups/>
        <test.short>false</test.short>
      </properties>
      <build>
        <plugins>
          <!-- Surefire cannot reject a misspelled name, because most modules rightly have no such class. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>named-test-exists</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <loadresource property="named.class">
                      <string value="${test}"/>
                      <filterchain><replaceregex pattern="#.*" replace=""/></filterchain>
                    </loadresource>
                    <loadresource property="named.method">
                      <string value="${test}"/>
                      <filterchain><replaceregex pattern="^[^#]*#?" replace="void "/></filterchain>
                    </loadresource>
                    <fail message="No test class is named '${named.class}'. Correct the value of -Dtest.">
                      <condition>
                        <and>
                          <matches string="${named.class}" pattern="^\w+$"/>
                          <resourcecount count="0">
                            <fileset dir="${project.basedir}" includes="**/src/test/java/**/${named.class}.java"
                                     excludes="**/target/**,**/node_modules/**"/>
                          </resourcecount>
                        </and>
                      </condition>
                    </fail>
                    <fail message="No test method matches '${test}'. Correct the value of -Dtest.">
                      <condition>
                        <and>
                          <matches string="${test}" pattern="^\w+#\w+$"/>
                          <!-- The method may be inherited, so it can be in any class. -->
                          <resourcecount count="0">
                            <fileset dir="${project.basedir}" includes="**/src/test/java/**/*.java"
                                     excludes="**/target/**,**/node_modules/**">
                              <contains text="${named.method}("/>
                            </fileset>
                          </resourcecount>
                        </and>
                      </condition>
                    </fail>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- JDK 21 and later have lint keys that JDK 17 rejects, and warn about native access unless it is enabled. -->
    <profile>
      <id>newer-jdk</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <xlint>-Xlint:all,-processing,-serial,-classfile,-this-escape,-options</xlint>
        <test.jvm.extra>--enable-native-access=ALL-UNNAMED</test.jvm.extra>
      </properties>
    </profile>
  </profiles>
</project>
