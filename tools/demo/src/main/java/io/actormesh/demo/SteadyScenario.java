package io.actormesh.demo;

import java.time.Duration;
import java.util.List;

/** Measures latency while all nodes are running and no fault is injected. */
final class SteadyScenario implements Scenario {

  private static final Duration DURATION = Duration.ofSeconds(2);

  private final String title;
  private final String description;

  SteadyScenario(String title, String description) {
    this.title = title;
    this.description = description;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    mesh.pause(DURATION);
    Window window = mesh.traffic().pause();
    String rate = window.successesPerSecond() + " requests per second";
    return new Result(
        window.latency() + " at " + rate + "; " + window.failed(),
        List.of("The shop served " + rate + "; the target is " + Traffic.REQUESTS_PER_SECOND + "."),
        List.of());
  }
}
