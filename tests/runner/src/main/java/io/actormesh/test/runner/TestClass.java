package io.actormesh.test.runner;

/**
 * A test class and the JVM that runs it.
 *
 * @param name the binary name
 * @param queued whether the class starts a mesh of JVMs, and therefore runs in the multi-JVM queue
 */
record TestClass(TestModule module, String name, TestJvm jvm, boolean queued) {

  /** Returns the name for reports and recorded durations, such as {@code router/MaglevTest}. */
  String label() {
    return module.name() + "/" + name.substring(name.lastIndexOf('.') + 1);
  }
}
