package io.actormesh.meshctl;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The class path of an executable jar. The JVM cannot read the libraries that Spring Boot nests in
 * a jar, so they are extracted.
 *
 * @param folder a temporary folder, which {@link #close} deletes
 */
record ApplicationJar(Path jar, Path folder) implements AutoCloseable {

  private static final Pattern NESTED =
      Pattern.compile("(?:BOOT|WEB)-INF/((?:lib|classes)/.*[^/])");

  /**
   * Opens a jar.
   *
   * @throws CommandFailure if the file is not a readable jar
   */
  static ApplicationJar open(Path jar) throws IOException {
    ApplicationJar application = new ApplicationJar(jar, Files.createTempDirectory("meshctl"));
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        application.extractIfNested(zip, entry);
      }
      return application;
    } catch (IOException e) {
      application.close();
      throw new CommandFailure(
          ExitStatus.USAGE, "Failed to read " + jar + " (expected: the application's jar): " + e);
    }
  }

  private void extractIfNested(ZipFile zip, ZipEntry entry) throws IOException {
    Matcher nested = NESTED.matcher(entry.getName());
    if (nested.matches()) {
      Path target = folder.resolve(nested.group(1)).normalize();
      if (!target.startsWith(folder)) {
        throw new IOException("the entry " + entry.getName() + " is outside of the jar");
      }
      Files.createDirectories(target.getParent());
      try (InputStream in = zip.getInputStream(entry)) {
        Files.copy(in, target);
      }
    }
  }

  String classPath() {
    return String.join(
        File.pathSeparator,
        jar.toString(),
        folder.resolve("classes").toString(),
        folder.resolve("lib") + File.separator + "*");
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
