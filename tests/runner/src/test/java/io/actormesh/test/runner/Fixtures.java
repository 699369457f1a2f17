package io.actormesh.test.runner;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Creates modules and classes that are never run. */
final class Fixtures {

  private Fixtures() {}

  static TestModule module(String name, String sharedJvm, String... classPath) {
    return new TestModule(name, Path.of(name), List.of(classPath), "-ea", sharedJvm);
  }

  /** Returns a class that runs in its module's JVM, given a label such as {@code router/ATest}. */
  static TestClass testClass(String label, String... tags) {
    String[] parts = label.split("/", -1);
    TestModule module = module(parts[0], "");
    return new TestClass(module, "com.example." + parts[1], TestJvm.of(module), Set.of(tags));
  }
}
