package io.actormesh.samples.demo;

import java.time.Duration;
import java.util.List;

/** Starts the customers, at first without pauses, so that the new JVMs compile the request path. */
final class WarmUpScenario implements Scenario {

  private static final Duration DURATION = Duration.ofSeconds(7);

  @Override
  public String title() {
    return "Warm up";
  }

  @Override
  public String description() {
    return Traffic.CUSTOMERS + " customers browse and order as fast as the cold JVMs respond.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resumeAtFullSpeed();
    mesh.pause(DURATION);
    return new Result("", List.of(), List.of());
  }
}
