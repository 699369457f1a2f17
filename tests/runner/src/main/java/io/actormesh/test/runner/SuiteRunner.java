package io.actormesh.test.runner;

import static java.util.stream.Collectors.toSet;

import io.actormesh.test.selection.TestSource;
import io.actormesh.test.selection.TestSources;
import io.actormesh.test.selection.Tiers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The main class, which {@code ./test} starts in the repository's root after the build. It begins
 * with the classes that run alone. One lane then runs the multi-JVM queue, another begins with the
 * meshes that mostly wait, and the rest of their time and the other lanes go to the light tests.
 *
 * <p>The system property {@code test.only} restricts the run to the classes that {@link
 * TestSources#testsMatching} returns. {@code test.modules} and {@code test.run} replace the
 * directories of the module descriptions and of this run. With {@code test.record}, the run updates
 * the file of the {@link Durations}.
 */
public final class SuiteRunner {

  /** The directory of this run. It is two levels below the root, like most modules. */
  private static final Path RUN =
      Path.of(System.getProperty("test.run", "target/test-run")).toAbsolutePath();

  private static final Path MODULES =
      Path.of(System.getProperty("test.modules", "target/test-modules"));

  /**
   * The number of lanes. One more than the number of cores keeps them busy while tests wait. With
   * more lanes, the run takes longer, because each JVM has to warm up and idle nodes use CPU time.
   */
  private static final int LANES = Math.min(8, Runtime.getRuntime().availableProcessors() + 1);

  private final Suite suite;
  private final Durations durations;
  private final TestSources sources;
  private final List<TestClass> classes;
  private final Report report;
  private final FailedClasses failed;
  private final long startNanos;

  private SuiteRunner(Suite suite, String options, Duration earlierPhases) throws IOException {
    this.suite = suite;
    this.startNanos = System.nanoTime();
    this.durations = Durations.parse(Files.readAllLines(Durations.FILE), suite.name());
    this.sources = TestSources.read(Path.of(""));
    this.classes = find(sources, suite, System.getProperty("test.only", ""));
    this.report = new Report(System.out, () -> earlierPhases.plus(elapsed()), classes);
    // Some tests write to the directory target of their working directory.
    Files.createDirectories(RUN.resolve("target"));
    this.failed = new FailedClasses(RUN.resolve("failed.txt"), options, classes);
  }

  private static List<TestClass> find(TestSources sources, Suite suite, String only)
      throws IOException {
    List<TestSource> tests =
        sources.testsMatching(only).stream()
            .filter(test -> sources.isIn(suite.name(), test))
            .toList();
    Set<String> selected =
        tests.stream().map(test -> test.module() + "/" + test.name()).collect(toSet());
    Set<String> built = tests.stream().map(TestSource::module).collect(toSet());
    // The other modules may be left from an earlier build, and must not be on a shared class path.
    List<TestModule> modules = new ArrayList<>(TestModule.readAll(MODULES));
    modules.removeIf(module -> !built.contains(module.name()));
    List<TestClass> classes = TestDiscovery.find(modules, selected, RUN);
    if (classes.isEmpty()) {
      throw new IllegalArgumentException("No compiled class of this suite matches '" + only + "'.");
    }
    return classes;
  }

  /**
   * Runs a suite, and exits with 0 if it has passed.
   *
   * @param args the suite, a seed or an empty string, and then the name and the seconds of each
   *     phase that has preceded the tests
   */
  public static void main(String[] args) throws Exception {
    OptionalLong seed =
        args[1].isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(args[1]));
    Map<String, Duration> phases = new LinkedHashMap<>();
    for (int index = 2; index < args.length; index += 2) {
      phases.put(args[index], Duration.ofSeconds(Long.parseLong(args[index + 1])));
    }
    Duration earlier = phases.values().stream().reduce(Duration.ZERO, Duration::plus);
    SuiteRunner runner;
    try {
      runner = new SuiteRunner(Suite.named(args[0], seed), args[0] + " " + args[1], earlier);
    } catch (IllegalArgumentException invalid) {
      System.err.println(invalid.getMessage());
      System.exit(2);
      return;
    }
    phases.forEach(runner.report::addPhase);
    System.exit(runner.run() ? 0 : 1);
  }

  private boolean run() throws IOException, InterruptedException, ExecutionException {
    Lane first = lane(0);
    first.drain(schedule(Workload.ALONE));
    Schedule light = schedule(Workload.LIGHT);
    List<Callable<Duration>> lanes = new ArrayList<>();
    lanes.add(queueThenLight(first, schedule(Workload.QUEUE), light));
    lanes.add(queueThenLight(lane(1), schedule(Workload.WAITING), light));
    for (int number = 2; number < LANES; number++) {
      Lane lane = lane(number);
      lanes.add(
          () -> {
            lane.drain(light);
            return elapsed();
          });
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Duration> ends = new ArrayList<>();
    for (Future<Duration> end : threads.invokeAll(lanes)) {
      ends.add(end.get());
    }
    report.addPhase("Tests", elapsed());
    report.addPhase("  The multi-JVM queue", ends.get(0));
    if (suite.full()) {
      report.addPhase("  The waiting meshes beside it", ends.get(1));
    }
    if (LANES > 2) {
      report.addPhase("  The light tests beside it", Collections.max(ends.subList(2, LANES)));
    }
    addLateLeaks();
    if (Boolean.getBoolean("test.record")) {
      recordDurations();
    }
    report.printSummary(suite.budget());
    return report.passed();
  }

  /** Records the classes that have passed. The time of a failed or skipped test is not typical. */
  private void recordDurations() throws IOException {
    Map<String, Duration> measured = new HashMap<>();
    report
        .results()
        .forEach(
            (test, result) -> {
              if (result.failures().isEmpty() && result.missingPrerequisites().isEmpty()) {
                measured.merge(test.label(), result.duration(), Duration::plus);
              }
            });
    List<TestSource> tests = sources.testsMatching("");
    Set<String> existing = tests.stream().map(TestSource::label).collect(toSet());
    Set<String> tagged =
        tests.stream()
            .filter(test -> !Tiers.excludedFrom(suite.name()).containsAll(sources.tags(test)))
            .map(TestSource::label)
            .collect(toSet());
    Files.write(Durations.FILE, durations.update(measured, tagged, existing));
  }

  /** Returns a task that runs both schedules, and returns the time at which the queue ended. */
  private Callable<Duration> queueThenLight(Lane lane, Schedule queue, Schedule light) {
    return () -> {
      lane.drain(queue);
      Duration queueTime = elapsed();
      lane.drain(light);
      return queueTime;
    };
  }

  /** Fails the classes whose leak was reported by a garbage collection after their end. */
  private void addLateLeaks() throws IOException {
    for (Map.Entry<TestClass, ClassResult> each : report.results().entrySet()) {
      TestClass test = each.getKey();
      Optional<String> leak = Leaks.find(test);
      if (leak.isPresent() && each.getValue().failures().isEmpty()) {
        report.addFailure(test, leak.get());
        failed.add(test, true);
      }
    }
  }

  private Lane lane(int number) {
    return new Lane(suite, RUN.resolve("lane-" + number), this::addResult);
  }

  private void addResult(TestClass test, ClassResult result) {
    try {
      ClassResult checked = Leaks.find(test).map(result::withFailure).orElse(result);
      report.add(test, checked);
      failed.add(test, !checked.failures().isEmpty());
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to record the result of " + test.label(), e);
    }
  }

  private Schedule schedule(Workload workload) {
    List<TestClass> selected = new ArrayList<>(classes);
    selected.removeIf(test -> Workload.of(test, suite) != workload);
    if (suite.seed().isEmpty()) {
      return Schedule.longestFirst(selected, durations);
    }
    Collections.shuffle(selected, new Random(suite.seed().getAsLong()));
    return new Schedule(selected, durations);
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
