package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A compiled Maven module, as {@code build-config/test-module.properties} describes it.
 *
 * @param classPath the class path that Surefire would use
 * @param jvmOptions the options of a test JVM, in the syntax of a {@code java} argument file
 * @param sharedJvm the name of the JVM that the module shares with others, or an empty string
 */
record TestModule(
    String name, Path directory, List<String> classPath, String jvmOptions, String sharedJvm) {

  /** Reads the descriptions that the build has written to the subdirectories of a directory. */
  static List<TestModule> readAll(Path descriptions) throws IOException {
    List<TestModule> modules = new ArrayList<>();
    try (Stream<Path> folders = Files.list(descriptions)) {
      for (Path folder : folders.sorted().toList()) {
        modules.add(read(folder));
      }
    }
    return modules;
  }

  private static TestModule read(Path folder) throws IOException {
    Properties values = new Properties();
    try (Reader file = Files.newBufferedReader(folder.resolve("test-module.properties"), UTF_8)) {
      values.load(file);
    }
    Path directory = Path.of(values.getProperty("directory", ""));
    List<String> classPath = new ArrayList<>();
    classPath.add(directory.resolve("target/test-classes").toString());
    classPath.add(directory.resolve("target/classes").toString());
    String dependencies = Files.readString(folder.resolve("dependencies.txt")).strip();
    classPath.addAll(List.of(dependencies.split(File.pathSeparator, -1)));
    return new TestModule(
        folder.getFileName().toString().replaceFirst("^actormesh-", ""),
        directory,
        List.copyOf(classPath),
        values.getProperty("jvmOptions", ""),
        values.getProperty("sharedJvm", ""));
  }

  Path testClasses() {
    return directory.resolve("target/test-classes");
  }

  /** Returns the file that receives the output of a test class, which is the same as Surefire's. */
  Path outputOf(String className) {
    return directory.resolve("target/surefire-reports").resolve(className + "-output.txt");
  }
}
