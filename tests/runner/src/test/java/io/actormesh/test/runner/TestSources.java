package io.actormesh.test.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the test classes of the repository as source text, so that no module has to be built. */
final class TestSources {

  static final Path ROOT = Path.of("..", "..");

  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern NAME = Pattern.compile("(?m)^  <artifactId>(?:actormesh-)?(.*)</");

  private TestSources() {}

  /** Returns the source of each test class by its label. */
  static Map<String, String> read() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    read(ROOT, sources);
    return sources;
  }

  private static void read(Path module, Map<String, String> sources) throws IOException {
    String pom = Files.readString(module.resolve("pom.xml"));
    for (MatchResult child : MODULE.matcher(pom).results().toList()) {
      read(module.resolve(child.group(1)), sources);
    }
    Path tests = module.resolve("src/test/java");
    if (Files.notExists(tests)) {
      return;
    }
    String name = NAME.matcher(pom).results().findFirst().orElseThrow().group(1);
    try (Stream<Path> files = Files.walk(tests)) {
      for (Path file : files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
        String label = name + "/" + file.getFileName().toString().replace(".java", "");
        sources.merge(label, Files.readString(file), String::concat);
      }
    }
  }
}
