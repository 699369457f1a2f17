package io.actormesh.test.selection;

import static java.util.Collections.disjoint;
import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The preparation that {@code ./test --only} needs for its classes.
 *
 * @param modules the directories of the modules to build
 * @param programs the programs to provide, as {@code build-config/test-tools.sh} names them
 * @param incomplete the number of matching classes with tests that {@code --all} would add
 */
public record BuildPlan(Set<String> modules, Set<String> programs, long incomplete) {

  /**
   * Prints the modules and the programs on one line each, or exits with 2 if no class is selected.
   *
   * @param args the suite and the value of {@code --only}
   */
  public static void main(String[] args) throws IOException {
    try {
      BuildPlan plan = of(TestSources.read(Path.of("")), args[0], args[1]);
      System.out.println(String.join(",", plan.modules()));
      System.out.println(String.join(" ", plan.programs()));
      if (plan.incomplete() > 0) {
        System.err.println(
            "This run omits slow tests in %d of the matching classes. Add --all to run them."
                .formatted(plan.incomplete()));
      }
    } catch (IllegalArgumentException invalid) {
      System.err.println(invalid.getMessage());
      System.exit(2);
    }
  }

  static BuildPlan of(TestSources sources, String suite, String only) {
    List<TestSource> matching = sources.testsMatching(only);
    if (matching.isEmpty()) {
      throw new IllegalArgumentException(
          ("No test class matches '%s' (expected: a part of a class name, a package or a folder,"
                  + " such as RoundRobinTest, durable.views or runtime/link).")
              .formatted(only));
    }
    List<TestSource> selected =
        matching.stream().filter(test -> sources.isIn(suite, test)).toList();
    if (selected.isEmpty()) {
      TestSource example = matching.get(0);
      String other =
          Stream.of("all", Tiers.RELEASE)
              .filter(each -> sources.isIn(each, example))
              .findFirst()
              .orElse(Tiers.SOAK);
      throw new IllegalArgumentException(
          "'%s' matches only classes of other suites, such as %s. Pass --%s."
              .formatted(only, example.label(), other));
    }
    List<String> excluded = Tiers.excludedFrom(suite);
    List<String> addedByAll = new ArrayList<>(excluded);
    addedByAll.removeAll(Tiers.excludedFrom("all"));
    Set<String> programs = new TreeSet<>(sources.programs(selected));
    if (excluded.contains(Tiers.EXTENDED)) {
      // A class may also have slow tests, but its quick ones need no other program.
      programs.retainAll(Set.of("openssl"));
    }
    return new BuildPlan(
        selected.stream().map(TestSource::folder).collect(toCollection(TreeSet::new)),
        programs,
        matching.stream().filter(test -> !disjoint(sources.tags(test), addedByAll)).count());
  }
}
