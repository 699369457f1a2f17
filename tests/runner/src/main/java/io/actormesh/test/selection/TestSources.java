package io.actormesh.test.selection;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * The tests of the repository and their helpers as source text, so that nothing has to be built.
 */
public final class TestSources {

  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern NAME = Pattern.compile("(?m)^  <artifactId>(?:actormesh-)?(.*)</");

  private final List<TestSource> sources;
  private final Map<String, List<TestSource>> byName;

  private TestSources(List<TestSource> sources) {
    this.sources = List.copyOf(sources);
    this.byName = sources.stream().collect(groupingBy(TestSource::name));
  }

  /** Reads the modules of the POM in the given directory, including those of its profiles. */
  public static TestSources read(Path root) throws IOException {
    Path absolute = root.toAbsolutePath().normalize();
    List<TestSource> sources = new ArrayList<>();
    read(absolute, absolute, sources);
    return new TestSources(sources);
  }

  private static void read(Path root, Path module, List<TestSource> sources) throws IOException {
    String pom = Files.readString(module.resolve("pom.xml"));
    for (MatchResult child : MODULE.matcher(pom).results().toList()) {
      read(root, module.resolve(child.group(1)).normalize(), sources);
    }
    String name = NAME.matcher(pom).results().findFirst().orElseThrow().group(1);
    String folder = relative(root, module);
    // The main code of the modules in this folder consists of helpers for the other modules.
    for (String set : folder.startsWith("tests/") ? List.of("main", "test") : List.of("test")) {
      Path classes = module.resolve(Path.of("src", set, "java"));
      for (Path file : javaFiles(classes)) {
        String type = relative(classes, file).replaceFirst("\\.java$", "").replace('/', '.');
        sources.add(
            new TestSource(name, folder, relative(root, file), type, Files.readString(file)));
      }
    }
  }

  private static List<Path> javaFiles(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }

  private static String relative(Path directory, Path file) {
    return directory.relativize(file).toString().replace(File.separatorChar, '/');
  }

  /** Returns the test classes and their helpers. */
  public List<TestSource> all() {
    return sources;
  }

  /**
   * Returns the test classes whose label, qualified name or path contains a match. An empty
   * expression matches all.
   */
  public List<TestSource> testsMatching(String regex) {
    try {
      // A shell completes a folder as ./runtime/link.
      Pattern pattern = Pattern.compile(regex.replaceFirst("^\\./", "^"));
      return sources.stream().filter(each -> each.isTest() && each.matches(pattern)).toList();
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "Invalid --only: '%s' (expected: a regular expression, such as 'Subsetting|views'). %s."
              .formatted(regex, e.getDescription()),
          e);
    }
  }

  /** Returns the tags that apply to all tests of a class, including the inherited ones. */
  public Set<String> classTags(TestSource test) {
    return hierarchy(test).flatMap(each -> each.classTags().stream()).collect(toSet());
  }

  /** Returns the tags that apply to any test of a class, including the inherited ones. */
  public Set<String> tags(TestSource test) {
    return hierarchy(test).flatMap(each -> each.tags().stream()).collect(toSet());
  }

  /** Returns whether a suite of {@code ./test} has to run a class. */
  public boolean isIn(String suite, TestSource test) {
    return Tiers.includes(suite, classTags(test), tags(test));
  }

  /** Returns the programs that the given classes need, or any helper that they refer to. */
  public Set<String> programs(Collection<TestSource> tests) {
    return reachable(tests, TestSource::references)
        .flatMap(each -> each.programs().stream())
        .collect(toCollection(TreeSet::new));
  }

  private Stream<TestSource> hierarchy(TestSource test) {
    return reachable(List.of(test), TestSource::superclass);
  }

  private Stream<TestSource> reachable(
      Collection<TestSource> start, Function<TestSource, Stream<String>> edges) {
    Set<TestSource> found = new HashSet<>(start);
    Deque<TestSource> pending = new ArrayDeque<>(start);
    while (!pending.isEmpty()) {
      for (String name : edges.apply(pending.remove()).toList()) {
        for (TestSource next : byName.getOrDefault(name, List.of())) {
          if (found.add(next)) {
            pending.add(next);
          }
        }
      }
    }
    return found.stream();
  }
}
