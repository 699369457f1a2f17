package io.actormesh.runtime.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Jdk25;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real JVMs with valid and unusable files. */
@Tag("release")
@StartsJvms
class StartupCacheTest {

  @TempDir Path folder;

  @Test
  void reportsClassArchive() throws IOException {
    Prerequisites.require(Files.exists(Path.of("/proc/self/maps")), "Linux");
    Path jdk = Path.of(System.getProperty("java.home"));
    String option = "-XX:SharedArchiveFile=app.jsa";
    writeJar();
    assertThat(run(jdk, option))
        .contains("state=MISSING", "The class archive app.jsa does not exist")
        .contains("MESH_TRAINING=on java -XX:ArchiveClassesAtExit=app.jsa");

    assertThat(run(jdk, "-XX:ArchiveClassesAtExit=app.jsa"))
        .contains("state=NONE", "This node has no ");
    assertThat(run(jdk, option)).contains("state=CLASS_ARCHIVE").doesNotContain("MESH_TRAINING");

    writeJar(Jdk25.class);
    assertThat(run(jdk, option)).contains("state=REJECTED", "rejected the class archive app.jsa");

    damage("app.jsa");
    assertThat(run(jdk, option)).contains("state=REJECTED");
  }

  @Test
  void reportsAotCache() throws IOException {
    Path jdk = Jdk25.home();
    String option = "-XX:AOTCache=app.aot";
    writeJar();
    assertThat(run(jdk, option))
        .contains("state=MISSING", "The AOT cache app.aot does not exist")
        .contains("MESH_TRAINING=on java -XX:AOTCacheOutput=app.aot");

    assertThat(run(jdk, "-XX:AOTCacheOutput=app.aot")).contains("This node has no AOT cache");
    assertThat(run(jdk, option)).contains("state=AOT_CACHE").doesNotContain("MESH_TRAINING");
    assertThat(run(jdk, option, "-XX:AOTMode=off")).contains("state=NONE");
    assertThat(run(jdk, option, "-XX:+UseZGC"))
        .contains("state=REJECTED", "rejected the AOT cache app.aot");

    // A copy of the jar has the same classes, so it is no reason to refuse the start.
    Files.setLastModifiedTime(folder.resolve("app.jar"), FileTime.fromMillis(1_000_000));
    assertThat(run(jdk, option)).doesNotContain("would run the old classes");

    // Only version 25.0.4 and later reject the cache themselves.
    writeJar(Jdk25.class);
    assertThat(run(jdk, option))
        .containsAnyOf("state=REJECTED", "the classes in app.jar have changed");

    damage("app.aot");
    assertThat(run(jdk, option)).contains("state=REJECTED");
  }

  private void damage(String file) throws IOException {
    Files.delete(folder.resolve(file));
    Files.writeString(folder.resolve(file), "damaged");
  }

  private void writeJar(Class<?>... further) throws IOException {
    List<Class<?>> classes =
        Stream.of(
                StartupCache.class.getNestMembers(),
                new Class<?>[] {TrainedJars.class, Probe.class},
                further)
            .flatMap(Stream::of)
            .toList();
    try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("app.jar")))) {
      for (Class<?> type : classes) {
        String name = type.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(name));
        try (InputStream in = type.getResourceAsStream("/" + name)) {
          in.transferTo(jar);
        }
      }
    }
  }

  private String run(Path jdk, String... options) {
    String logging =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.matches(".*(slf4j-api|logback-)[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));
    return Program.of(jdk.resolve("bin/java"), options)
        .arguments("-cp", "app.jar" + File.pathSeparator + logging, Probe.class.getName())
        .in(folder)
        .run()
        .assertSuccess();
  }

  static final class Probe {
    private Probe() {}

    public static void main(String[] args) throws IOException {
      StartupCache cache = StartupCache.current();
      System.out.println("state=" + cache.state() + " " + cache.outdatedClasses());
      cache.log(true);
      StartupCache.recordJars();
    }
  }
}
