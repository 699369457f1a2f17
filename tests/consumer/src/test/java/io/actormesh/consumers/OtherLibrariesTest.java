package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the manual's Gradle and Maven projects with two more libraries, which both depend on
 * {@code org.lz4:lz4-java}.
 */
@Tag("release")
@Needs("gradle")
class OtherLibrariesTest {

  private final Page page = Page.of("how-to/dependencies.md");

  @Test
  void gradleBuildsRunnableJarBesideKafkaAndPekkoJackson(@TempDir Path directory)
      throws IOException {
    Path gradle = InstalledServers.cache().resolve("gradle/bin/gradle");
    Prerequisites.require(Files.isExecutable(gradle), "Gradle");
    MavenProject project = MavenProject.copy("plain", directory);
    // Shadow is also in Maven Central, so the build needs no second repository.
    Files.writeString(
        project.file("settings.gradle.kts"),
        """
        pluginManagement { repositories { mavenCentral() } }
        rootProject.name = "shop"
        """);
    Files.writeString(
        project.file("build.gradle.kts"),
        page.block("tasks.shadowJar").replace("hello.Application", "shop.Shop")
            + """
            dependencies {
                implementation("org.apache.kafka:kafka-clients:3.9.1")
                implementation("org.apache.pekko:pekko-serialization-jackson_2.13")
            }
            tasks.register("libraries") {
                val files: FileCollection = configurations.testRuntimeClasspath.get()
                doLast { println(files.asPath) }
            }
            """);

    String output =
        Program.of(gradle, "--no-daemon", "--console=plain", "shadowJar", "libraries")
            .arguments("-Dorg.gradle.jvmargs=-Xmx768m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
            .arguments("-Dmaven.repo.local=" + BuiltRepository.directory())
            .env("JAVA_HOME", System.getProperty("java.home"))
            .env("GRADLE_USER_HOME", InstalledServers.cache().resolve("gradle-home").toString())
            .env("GRADLE_DAEMON_BIND_ADDRESS", "127.0.0.1")
            .in(directory)
            .timeout(Duration.ofMinutes(10))
            .run()
            .assertSuccess();

    assertThat(output).containsOnlyOnce("/lz4-java/").contains("/at.yawk.lz4/lz4-java/");
    try (Application shop = Application.java(project, "-jar", "build/libs/shop-all.jar")) {
      shop.awaitOutput("Hello, Ann!\n(?s:.*)(Closed)");
      assertThat(shop.exitCode()).as(shop::output).isZero();
    }
  }

  @Test
  void exclusionsLeaveOneCopyOfLz4(@TempDir Path directory) throws IOException {
    String libraries =
        """
        <dependencies>
          <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <version>3.9.1</version>
            <exclusions>
              <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
            </exclusions>
          </dependency>
          <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-serialization-jackson_2.13</artifactId>
            <exclusions>
              <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
            </exclusions>
          </dependency>
        """;
    MavenProject project =
        MavenProject.copy("plain", directory)
            .replace("pom.xml", "<dependencies>", page.block("<dependencyManagement>") + libraries);

    project.build(
        "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath",
        "-Dmdep.outputFile=libraries.txt");

    assertThat(project.file("libraries.txt"))
        .content()
        .containsOnlyOnce("/lz4-java/")
        .contains("/at/yawk/lz4/lz4-java/")
        .doesNotContain("lz4-java-1.8.");
  }
}
