package io.actormesh.manual;

import io.actormesh.testkit.MeshTest;

/** The code of the section "Testing a deadline" of docs/how-to/test-a-service.md. */
final class DeadlineSnippets {

  private DeadlineSnippets() {}

  /** Returns the test class, which is local so that JUnit does not run it. */
  static Class<?> testClass() {
    @MeshTest(
        config = "actormesh.services.greeter { deadline = 200 ms, faults = [{ delay = 1 s }] }")
    class SlowGreeterTest {}

    return SlowGreeterTest.class;
  }
}
