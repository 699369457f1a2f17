package io.actormesh.test.runner;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A kind of test JVM. Several processes of one kind can run concurrently.
 *
 * @param directory the working directory
 * @param options the JVM options, in the syntax of a {@code java} argument file
 */
record TestJvm(String name, Path directory, List<String> classPath, String options) {

  /** With its default inlining, C2 would use as much CPU time as the simulations themselves. */
  private static final String C2 =
      "-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=50 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500";

  /** Returns a JVM with the working directory and the exact class path of a module. */
  static TestJvm of(TestModule module) {
    return new TestJvm(module.name(), module.directory(), module.classPath(), module.jvmOptions());
  }

  /** Returns a JVM like this one, but with the C2 compiler. */
  TestJvm optimizing() {
    return new TestJvm(name + "-c2", directory, classPath, options + " " + C2);
  }

  /** Returns a JVM with the class paths and the options of all given modules. */
  static TestJvm shared(String name, Path directory, List<TestModule> modules) {
    Map<String, String> entries = new LinkedHashMap<>();
    for (TestModule module : modules) {
      module.classPath().forEach(entry -> entries.putIfAbsent(artifactOf(entry), entry));
    }
    String options = modules.stream().map(TestModule::jvmOptions).distinct().collect(joining(" "));
    return new TestJvm(name, directory, List.copyOf(entries.values()), options);
  }

  /**
   * Returns a key that is equal for a module's jar and its directory of classes. With both on the
   * class path, each resource and service provider would be found twice.
   */
  private static String artifactOf(String entry) {
    return entry.replaceFirst("/target/(classes|[^/]+\\.jar)$", "");
  }
}
