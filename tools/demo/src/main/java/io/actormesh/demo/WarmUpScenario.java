package io.actormesh.demo;

import java.time.Duration;
import java.util.List;

/**
 * Sends requests as fast as possible, so that newly started JVMs compile the request path before
 * latency is measured. The JVM compiles a method after a number of invocations, so the warm-up is
 * measured in requests and takes longer on a slower machine.
 */
final class WarmUpScenario implements Scenario {
  private static final int REQUESTS = 3_000;
  private static final Duration MAX_DURATION = Duration.ofSeconds(20);
  private static final Duration MEASUREMENT = Duration.ofSeconds(1);

  private final String title;
  private final String jvms;

  WarmUpScenario(String title, String jvms) {
    this.title = title;
    this.jvms = jvms;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String description() {
    return Traffic.CUSTOMERS + " customers browse and order at full speed to warm up " + jvms + ".";
  }

  @Override
  public Result run(DemoMesh mesh) {
    int last = mesh.outcomes().position() + REQUESTS;
    long deadline = System.nanoTime() + MAX_DURATION.toNanos();
    mesh.traffic().resumeAtFullSpeed();
    boolean unused =
        mesh.await(() -> mesh.outcomes().position() >= last || System.nanoTime() - deadline > 0);
    int warm = mesh.outcomes().position();
    mesh.pause(MEASUREMENT);
    var unusedRequests = mesh.traffic().pause();
    String summary =
        mesh.outcomes().from(warm).successesPerSecond() + " requests per second at full speed";
    // The consumer and the view would otherwise work off their backlog during the measurement.
    return mesh.await(
            () -> mesh.crash().isPresent() || mesh.admin().hasNoPendingEvents(mesh.alive().get(0)))
        ? new Result(summary, List.of(), List.of())
        : Result.aborted("Events were still pending after " + Text.seconds(DemoMesh.TIMEOUT) + ".");
  }
}
