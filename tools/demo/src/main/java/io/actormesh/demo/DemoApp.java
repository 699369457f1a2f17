package io.actormesh.demo;

import io.actormesh.demo.Scenario.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the demo: {@code java -jar demo.jar <storefront.jar> [--all] [--keep]
 * [--terminal]}. It exits with status 1 if a guarantee was violated or the nodes could not be
 * started, and with status 0 otherwise.
 */
public final class DemoApp {

  private static final int FIRST_NODES = 3;

  private final DemoMesh mesh;
  private final Path logs;
  private final Report report = new Report();

  private DemoApp(Shop shop) {
    this.mesh = shop.mesh();
    this.logs = shop.logs();
  }

  public static void main(String[] args) {
    // The automatic retries of the JDK's HttpClient are disabled because they would hide failures.
    System.setProperty("jdk.httpclient.disableRetryConnect", "true");
    System.setProperty("jdk.httpclient.redirects.retrylimit", "1");
    List<String> options = List.of(args);
    try {
      DemoApp demo =
          new DemoApp(
              Shop.create(
                  Path.of(args[0]), FIRST_NODES, System.out, options.contains("--terminal")));
      boolean passed = demo.run(options.contains("--all"));
      if (options.contains("--keep")) {
        demo.keepRunning();
      }
      System.exit(passed ? 0 : 1);
    } catch (IOException | UncheckedIOException | IllegalStateException e) {
      System.err.println("Failed to run the demo: " + e.getMessage());
      System.exit(1);
    }
  }

  private boolean run(boolean all) {
    long start = System.nanoTime();
    Progress progress = mesh.progress();
    progress.print("Dashboard: " + mesh.nodes().get(0).admin() + "/ui/ (available after step 1)");
    progress.print("Node logs: " + logs);
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    var unused = timer.scheduleAtFixedRate(progress::tick, 1, 1, TimeUnit.SECONDS);
    runScenarios(scenarios(all));
    timer.shutdownNow();
    progress.close();
    return printReport(mesh.outcomes().all(), Duration.ofNanos(System.nanoTime() - start));
  }

  private List<Scenario> scenarios(boolean all) {
    List<Node> nodes = mesh.nodes();
    Node added = nodes.get(FIRST_NODES);
    Scenario audit = new AuditScenario();
    List<Scenario> scenarios = new ArrayList<>();
    scenarios.add(new JoinScenario(nodes.subList(0, FIRST_NODES)));
    scenarios.add(new WarmUpScenario("Warm up", "the JVMs"));
    scenarios.add(
        new SteadyScenario(
            "Measure latency",
            "From now on, the customers send "
                + Traffic.REQUESTS_PER_SECOND
                + " requests per second."));
    scenarios.add(new ExceptionScenario());
    scenarios.add(new PolicyScenario());
    scenarios.add(new KillScenario(nodes.get(1)));
    if (all) {
      scenarios.add(new StreamScenario());
    }
    scenarios.add(new MajorityLossScenario(nodes.get(0), nodes.subList(1, FIRST_NODES)));
    if (all) {
      scenarios.add(audit);
    }
    scenarios.add(new DrainScenario(nodes.get(2)));
    if (all) {
      scenarios.add(new ScaleOutScenario(added));
      scenarios.add(new RollingRestartScenario());
      scenarios.add(new SlowNodeScenario(added));
      scenarios.add(new VersionScenario(added));
    }
    scenarios.add(new OverloadScenario());
    scenarios.add(new WarmUpScenario("Warm up again", "the restarted JVMs"));
    scenarios.add(
        new SteadyScenario("Measure latency again", "The load is the same as before the faults."));
    scenarios.add(audit);
    return scenarios;
  }

  private void runScenarios(List<Scenario> scenarios) {
    Progress progress = mesh.progress();
    int number = 0;
    for (Scenario scenario : scenarios) {
      progress.print("");
      progress.print(++number + ". " + scenario.title() + ". " + scenario.description());
      Result result = scenario.run(mesh);
      var unusedRequests = mesh.traffic().pause();
      progress.flush();
      if (!result.aborted()) {
        result = mesh.crash().map(Result::aborted).orElse(result);
      }
      result.details().forEach(line -> progress.print("   " + line));
      result.violations().forEach(violation -> progress.print("   FAILED: " + violation));
      report.add(scenario.title(), result);
      if (result.aborted()) {
        return;
      }
    }
  }

  private boolean printReport(Window all, Duration elapsed) {
    List<String> violations = report.violations(all);
    System.out.println();
    if (all.requests() > 0) {
      report.summary(all, elapsed).forEach(System.out::println);
      System.out.println();
    }
    if (violations.isEmpty()) {
      System.out.println("All guarantees held. Next, create a project: docs/start-a-project.md");
    } else {
      System.out.println("The demo FAILED:");
      violations.forEach(violation -> System.out.println("  " + violation));
      System.out.println("Node logs: " + logs);
    }
    return violations.isEmpty();
  }

  /** Starts the nodes that are not running, prints commands to try, and waits for Ctrl-C. */
  private void keepRunning() {
    mesh.nodes().stream().filter(node -> !node.alive()).forEach(mesh::start);
    System.out.println();
    Tour.lines(mesh.nodes(), logs).forEach(System.out::println);
    mesh.pause(Duration.ofDays(365));
  }
}
