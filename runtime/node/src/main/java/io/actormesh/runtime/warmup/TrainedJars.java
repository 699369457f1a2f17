package io.actormesh.runtime.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32;

/**
 * The fingerprints of the jars from which an AOT cache was created, in a file beside the cache.
 *
 * <p>Before version 25.0.4, the JVM accepts a cache after a jar has changed, and silently runs the
 * old classes (JDK-8377932). Each line describes one class path entry: its size and timestamp,
 * which are cheap to compare, and a checksum of its classes, which survives a copy.
 */
final class TrainedJars {

  private static final String SUFFIX = ".jars";

  private TrainedJars() {}

  static void write(String cache, String classPath) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      lines.add(stamp(new File(entry)) + checksum(new File(entry)));
    }
    Files.write(Path.of(cache + SUFFIX), lines);
  }

  /** Returns a jar whose classes have changed, or empty if none has or there is no record. */
  static Optional<String> findChanged(String cache, String classPath) {
    try {
      List<String> lines = Files.readAllLines(Path.of(cache + SUFFIX));
      String[] entries = classPath.split(File.pathSeparator, -1);
      // The JVM permits further entries at the end of the class path.
      for (int i = 0; i < Math.min(lines.size(), entries.length); i++) {
        File jar = new File(entries[i]);
        if (!lines.get(i).startsWith(stamp(jar)) && !lines.get(i).endsWith(" " + checksum(jar))) {
          return Optional.of(entries[i]);
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String stamp(File jar) {
    return jar.length() + " " + jar.lastModified() + " ";
  }

  private static long checksum(File file) throws IOException {
    if (!file.isFile()) {
      return 0;
    }
    try (JarFile jar = new JarFile(file, false)) {
      Manifest manifest = jar.getManifest();
      long sum =
          manifest == null
              ? 0
              : crc("" + manifest.getMainAttributes().get(Attributes.Name.CLASS_PATH));
      for (JarEntry entry : Collections.list(jar.entries())) {
        // The JVM itself compares the classes that Spring Boot's class loader defines.
        if (entry.getName().endsWith(".class") && !entry.getName().startsWith("BOOT-INF/")) {
          sum += crc(entry.getName() + " " + entry.getCrc());
        }
      }
      return sum;
    }
  }

  private static long crc(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(UTF_8));
    return crc.getValue();
  }
}
