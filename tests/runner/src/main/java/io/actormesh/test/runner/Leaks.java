package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Netty's detection of leaked buffers in the test JVMs. */
final class Leaks {

  /** The modules that allocate or release buffers, and whose tests always track every buffer. */
  private static final Set<String> BUFFER_OWNERS =
      Set.of("call", "codec", "egress", "grpc", "ingress", "link", "runtime");

  private static final Pattern REPORT =
      Pattern.compile("LEAK: \\S+\\.release\\(\\) was not called");

  private Leaks() {}

  /** Returns the name of Netty's detection level for the tests of a module. */
  static String level(TestModule module, Suite suite) {
    return suite.full() || BUFFER_OWNERS.contains(module.name()) ? "PARANOID" : "SIMPLE";
  }

  /** Sets the level in this JVM, if it has Netty. A JVM option cannot differ between modules. */
  static void setLevel(String level) {
    if (ClassLoader.getSystemResource("io/netty/util/ResourceLeakDetector.class") == null) {
      return;
    }
    try {
      Class<?> levels = Class.forName("io.netty.util.ResourceLeakDetector$Level");
      Class.forName("io.netty.util.ResourceLeakDetector")
          .getMethod("setLevel", levels)
          .invoke(null, levels.getField(level).get(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Failed to set Netty's leak detection to " + level, e);
    }
  }

  /** Returns a failure message if the output of a class contains a leak report. */
  static Optional<String> find(TestClass test) throws IOException {
    Path output = test.module().outputOf(test.name());
    if (Files.notExists(output)) {
      return Optional.empty();
    }
    // This charset accepts any bytes that a test has logged.
    try (Stream<String> lines = Files.lines(output, ISO_8859_1)) {
      return lines
          .filter(REPORT.asPredicate())
          .findFirst()
          .map(
              line ->
                  "Netty reported a leak, which an earlier class in the same JVM may have caused: "
                      + line);
    }
  }
}
