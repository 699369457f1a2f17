package io.actormesh.test.runner;

import java.util.Set;

/**
 * A test class and the JVM that runs it.
 *
 * @param name the binary name
 * @param tags the JUnit tags of the class, including those of its annotations
 */
record TestClass(TestModule module, String name, TestJvm jvm, Set<String> tags) {

  /** The tag of {@code @StartsJvms}, whose classes form the multi-JVM queue. */
  static final String STARTS_JVMS = "starts-jvms";

  /** The tag of {@code @MostlyWaits}, whose classes form a second queue in the full suite. */
  static final String MOSTLY_WAITS = "mostly-waits";

  /** The tag of {@code @RunsAlone}, whose classes run before the other lanes start. */
  static final String RUNS_ALONE = "runs-alone";

  /** The tag of {@code @ModuleJvm}, whose classes do not share a JVM with other modules. */
  static final String MODULE_JVM = "module-jvm";

  /** The tag of {@code @OptimizingJvm}, whose classes run with the C2 compiler. */
  static final String OPTIMIZING_JVM = "optimizing-jvm";

  /** The tag of {@code @SharesMesh}, whose classes run consecutively in one JVM. */
  static final String SHARES_MESH = "shares-mesh";

  /** Returns the name for reports and recorded durations, such as {@code router/SubsettingTest}. */
  String label() {
    return module.name() + "/" + name.substring(name.lastIndexOf('.') + 1);
  }

  boolean has(String tag) {
    return tags.contains(tag);
  }
}
