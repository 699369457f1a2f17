package io.actormesh.testkit.jvm;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates a class data sharing archive (JEP 350) of the classes that a node needs. The archive
 * halves the CPU time to start a forked JVM, and is used only if the system property {@value
 * #FOLDER_PROPERTY} names a directory. The first JVM that needs the archive creates it, which takes
 * about as long as starting three nodes.
 */
final class ClassArchive {

  static final String FOLDER_PROPERTY = "jvm-mesh.class-archive";

  private static final int TIMEOUT_SECONDS = 120;
  private static final List<String> QUIET = List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off");

  /** The archives that this JVM has tried to create. A failed attempt is not repeated. */
  private static final Set<Path> ATTEMPTED = new HashSet<>();

  private ClassArchive() {}

  /**
   * Returns the JVM options that set the class path and, if available, the archive. With an
   * archive, JAR files are moved to the front of the class path, because the JVM archives classes
   * only from the leading JAR entries.
   */
  static List<String> options(List<String> jvmOptions, String classPath) {
    String folder = System.getProperty(FOLDER_PROPERTY, "");
    if (folder.isEmpty()) {
      return List.of("-cp", classPath);
    }
    Map<Boolean, List<String>> entries =
        Stream.of(classPath.split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .collect(Collectors.partitioningBy(entry -> entry.endsWith(".jar")));
    List<String> jars = requireNonNull(entries.get(true));
    List<String> options = new ArrayList<>(QUIET);
    findOrCreate(Path.of(folder), jvmOptions, jars)
        .ifPresent(file -> options.add("-XX:SharedArchiveFile=" + file));
    List<String> ordered = new ArrayList<>(jars);
    ordered.addAll(requireNonNull(entries.get(false)));
    options.addAll(List.of("-cp", String.join(File.pathSeparator, ordered)));
    return options;
  }

  private static synchronized Optional<Path> findOrCreate(
      Path folder, List<String> jvmOptions, List<String> jars) {
    Path archive = folder.resolve(Integer.toHexString(fingerprint(jars)) + ".jsa").toAbsolutePath();
    try {
      Files.createDirectories(folder);
      // The file lock ensures that test classes running in parallel create the archive only once.
      try (FileChannel file =
              FileChannel.open(
                  folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = file.lock()) {
        if (lock.isValid() && !Files.exists(archive) && ATTEMPTED.add(archive)) {
          create(archive, jvmOptions, jars);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Failed to create the class archive in " + folder + " (" + FOLDER_PROPERTY + ")", e);
    }
    return Files.exists(archive) ? Optional.of(archive) : Optional.empty();
  }

  private static void create(Path archive, List<String> jvmOptions, List<String> jars)
      throws IOException {
    Path unfinished = archive.resolveSibling("unfinished.jsa");
    Files.deleteIfExists(unfinished);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(QUIET);
    command.add("-XX:ArchiveClassesAtExit=" + unfinished);
    command.addAll(
        List.of("-cp", String.join(File.pathSeparator, jars), ClassArchiveMain.class.getName()));
    Path log = archive.resolveSibling("log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("MESH_"));
    Process process = builder.start();
    try {
      if (process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && Files.exists(unfinished)) {
        Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
  }

  private static int fingerprint(List<String> jars) {
    return jars.stream()
        .map(File::new)
        .map(jar -> jar + " " + jar.length() + " " + jar.lastModified())
        .toList()
        .hashCode();
  }
}
