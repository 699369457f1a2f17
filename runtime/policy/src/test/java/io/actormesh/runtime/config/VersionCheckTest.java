package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionCheckTest {

  private static final ClassLoader LOADER = VersionCheckTest.class.getClassLoader();

  @TempDir Path folder;

  @Test
  void versionsOfThisBuildAreDetectedAndCompatible() {
    assertThat(VersionCheck.checkCoreLibraries(LOADER)).isEmpty();
    assertThat(VersionCheck.checkTracingLibraries(LOADER)).isEmpty();
    for (LibraryFamily family :
        List.of(VersionRules.PEKKO, VersionRules.JACKSON, VersionRules.NETTY)) {
      assertThat(ClassPathLibraries.detectVersions(LOADER, family.libraries()))
          .hasSameSizeAs(family.libraries());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jackson-core 2.15.4                                | jackson-core 2.15.4 is too old: 2.16 or later is required
          jackson-core 2.19.2, jackson-dataformat-cbor 2.20.1 | jackson-core 2.19.2 is too old for jackson-dataformat-cbor 2.20.1
          jackson-annotations 2.20, jackson-databind 2.21.4  | jackson-annotations 2.20 is too old for jackson-databind 2.21.4
          jackson-databind 2.19.2, jackson-module-scala 2.20.1 | Mismatched library versions: jackson-databind 2.19.2; jackson-module-scala 2.20.1
          pekko-actor 1.2.1, pekko-stream 1.1.3, pekko-slf4j 1.2.1 | Mismatched library versions: pekko-stream 1.1.3; pekko-actor, pekko-slf4j 1.2.1
          pekko-http 1.3.0, pekko-http-core 1.1.0            | Mismatched library versions: pekko-http-core 1.1.0; pekko-http 1.3.0
          netty-common 4.1.135.Final, netty-transport 4.2.18.Final | Mismatched library versions: netty-common 4.1.135.Final; netty-transport 4.2.18.Final
          micrometer-registry-prometheus 1.12.13             | micrometer-registry-prometheus 1.12.13 is too old: 1.13 or later is required
          """)
  void reportsIncompatibleVersions(String versions, String expectedProblem) {
    assertThat(findProblems(versions)).containsExactly(expectedProblem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jackson-core 2.21.4, jackson-annotations 2.21, jackson-databind 2.20.1, jackson-dataformat-cbor 2.20.1
          jackson-core 2.20.1, jackson-dataformat-cbor 2.21.4
          netty-common 4.2.20.Final, netty-transport 4.2.18.Final
          netty-common 4.1.135.Final, netty-transport 4.1.135.Final
          pekko-actor 1.3.0, pekko-stream 1.3.0, pekko-http 1.4.0
          jackson-core SNAPSHOT
          """)
  void acceptsCompatibleOrUnknownVersions(String versions) {
    assertThat(findProblems(versions)).isEmpty();
  }

  @Test
  void readsVersionsFromJarNamesAndPomProperties() throws IOException {
    Path plain = jar("pekko-actor_2.13-1.1.3.jar", "org/apache/pekko/actor/ActorSystem.class", "");
    Path shaded =
        jar(
            "shop-7.0.jar",
            "com/fasterxml/jackson/core/JsonFactory.class",
            "",
            "META-INF/maven/com.fasterxml.jackson.core/jackson-core/pom.properties",
            "version=2.15.4",
            "org/apache/pekko/stream/Materializer.class",
            "");
    URL[] jars = {plain.toUri().toURL(), shaded.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jars, null)) {
      assertThat(ClassPathLibraries.detectVersions(loader, VersionRules.PEKKO.libraries()))
          .containsOnlyKeys("pekko-actor")
          .hasToString("{pekko-actor=1.1.3}");
      assertThat(VersionCheck.checkCoreLibraries(loader))
          .singleElement()
          .asString()
          .startsWith("jackson-core 2.15.4 is too old: 2.16 or later is required. Fix: Import")
          .contains("actormesh-bom", "jackson-bom.version");
    }
  }

  private static List<String> findProblems(String versions) {
    Map<String, LibraryVersion> found = new HashMap<>();
    for (String each : versions.split(", ", -1)) {
      String[] parts = each.strip().split(" ", 2);
      LibraryVersion version = LibraryVersion.parse(parts[1]);
      if (version != null) {
        found.put(parts[0], version);
      }
    }
    return VersionRules.CORE.stream()
        .flatMap(family -> family.findProblems(found).stream())
        .toList();
  }

  private Path jar(String name, String... entries) throws IOException {
    Path jar = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (int i = 0; i < entries.length; i += 2) {
        out.putNextEntry(new ZipEntry(entries[i]));
        out.write(entries[i + 1].getBytes(StandardCharsets.UTF_8));
      }
    }
    return jar;
  }
}
