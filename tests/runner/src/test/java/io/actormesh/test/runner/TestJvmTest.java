package io.actormesh.test.runner;

import static io.actormesh.test.runner.Fixtures.module;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestJvmTest {

  @Test
  void sharedJvmHasEachModuleAndLibraryOnce() {
    TestModule lower =
        module("a", "core", "/a/target/test-classes", "/a/target/classes", "/lib/pekko.jar");
    TestModule upper =
        module("b", "core", "/b/target/classes", "/a/target/a-1.0.jar", "/lib/pekko.jar");

    assertThat(TestJvm.shared("core", Path.of("run"), List.of(lower, upper)).classPath())
        .containsExactly(
            "/a/target/test-classes", "/a/target/classes", "/lib/pekko.jar", "/b/target/classes");
  }
}
