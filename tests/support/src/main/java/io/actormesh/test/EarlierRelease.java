package io.actormesh.test;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Builds the library from an earlier commit in this repository's history. Each commit is compiled
 * once, into {@code target/releases}, against the dependencies of the current build.
 */
public final class EarlierRelease {

  // These paths follow the directory layout of the earlier commits, not of the current tree.
  private static final Map<String, List<String>> MODULES =
      Map.of(
          "d3ca69f",
          List.of("throttle", "cluster-membership", "router", "runtime", "testkit"),
          "74b6f80b",
          List.of(
              "throttle",
              "cluster-membership",
              "router",
              "contract",
              "core",
              "admin",
              "ingress",
              "runtime",
              "state",
              "testkit"));
  private static final String TESTS = "integration-tests/src/test/";
  private static final int TIMEOUT_MINUTES = 10;

  private EarlierRelease() {}

  /**
   * Returns the class path of the release, building it if necessary. Skips the test if this clone
   * does not contain the commit.
   *
   * @param commit the commit to build
   * @param programs the integration test classes to compile from the same commit, by their names at
   *     that commit
   */
  public static String classPath(String commit, String... programs) {
    Path folder = Path.of("target", "releases", commit).toAbsolutePath();
    Path classes = folder.resolve("classes");
    try {
      if (!Files.exists(folder.resolve("complete"))) {
        Files.createDirectories(folder);
        List<Path> sources = unpack(archive(commit, folder, programs), folder);
        compile(sources, libraries(), classes, folder.resolve("sources"));
        Files.createFile(folder.resolve("complete"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to build commit " + commit + " in " + folder, e);
    }
    List<String> entries = new ArrayList<>(List.of(classes.toString()));
    // Add each resource directory separately, because every module has its own reference.conf.
    modules(commit)
        .forEach(
            module -> entries.add(folder.resolve(module).resolve("src/main/resources").toString()));
    // This directory provides logback-test.xml.
    entries.add(project().resolve("tests/support/src/main/resources").toString());
    entries.add(libraries());
    return String.join(File.pathSeparator, entries);
  }

  /**
   * Compiles test classes of the current module against the release, and returns a class path with
   * both. Skips the test if this clone does not contain the commit.
   */
  public static String classPathWith(String commit, List<Class<?>> programs) {
    String release = classPath(commit);
    Path folder = Path.of("target", "releases", commit).toAbsolutePath();
    Path classes = folder.resolve("programs");
    List<Path> sources =
        programs.stream()
            .map(type -> Path.of("src/test/java", type.getName().replace('.', '/') + ".java"))
            .toList();
    try {
      compile(sources, release, classes, folder.resolve("program-sources"));
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to compile " + sources + " against " + commit, e);
    }
    return classes + File.pathSeparator + release;
  }

  private static List<String> modules(String commit) {
    return requireNonNull(MODULES.get(commit), () -> commit + " is not in " + MODULES.keySet());
  }

  private static Path archive(String commit, Path folder, String... programs) throws IOException {
    Path log = folder.resolve("git.log");
    String project = project().toString();
    boolean commitExists =
        run(log, List.of("git", "-C", project, "cat-file", "-e", commit + "^{commit}"));
    assumeTrue(
        commitExists,
        "Commit " + commit + " is not in this clone. Run 'git fetch --unshallow' to fetch it.");
    Path archive = folder.resolve("sources.zip");
    List<String> command =
        new ArrayList<>(
            List.of(
                "git", "-C", project, "archive", "--format=zip", "-o", archive.toString(), commit));
    modules(commit).forEach(module -> command.add(module + "/src/main"));
    Stream.of(programs)
        .forEach(program -> command.add(TESTS + "java/io/actormesh/it/" + program + ".java"));
    if (!run(log, command)) {
      throw new IOException(Files.readString(log));
    }
    return archive;
  }

  /** Extracts the archive and returns the Java source files. */
  private static List<Path> unpack(Path archive, Path folder) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = folder.resolve(entry.getName()).normalize();
        if (entry.isDirectory()) {
          Files.createDirectories(target);
        } else {
          Files.write(target, zip.readAllBytes());
          if (entry.getName().endsWith(".java")) {
            sources.add(target);
          }
        }
      }
    }
    return sources;
  }

  private static void compile(List<Path> sources, String classPath, Path classes, Path list)
      throws IOException {
    Files.writeString(list, sources.stream().map(Path::toString).collect(Collectors.joining("\n")));
    Path log = list.resolveSibling("javac.log");
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-parameters",
            "-nowarn",
            "-proc:none",
            "-cp",
            classPath,
            "-d",
            classes.toString(),
            "@" + list);
    if (!run(log, command)) {
      throw new IOException(Files.readString(log, StandardCharsets.UTF_8));
    }
  }

  /** Returns the current class path without the modules of this project. */
  private static String libraries() {
    String project = project() + File.separator;
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> entry.endsWith(".jar"))
        .filter(entry -> !entry.startsWith(project) && !entry.contains("/io/actormesh/"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Path project() {
    return Path.of("../..").toAbsolutePath().normalize();
  }

  private static boolean run(Path log, List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        throw new IOException(
            String.join(" ", command.subList(0, 2))
                + " timed out after "
                + TIMEOUT_MINUTES
                + " minutes");
      }
      return process.exitValue() == 0;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
