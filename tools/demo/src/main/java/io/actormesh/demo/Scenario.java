package io.actormesh.demo;

import java.util.List;

/** One step of the demo. */
interface Scenario {

  /** Returns the heading of the step. */
  String title();

  /** Returns a sentence that describes the step. */
  String description();

  /**
   * Runs the step and checks its guarantees. Durations are reported but not checked, because they
   * depend on the machine.
   */
  Result run(DemoMesh mesh);

  /**
   * The result of a step.
   *
   * @param summary the step's row in the final table, or an empty string to omit the row
   * @param details the lines that are printed after the step
   * @param violations a message for each guarantee that was violated
   * @param aborted whether the remaining steps must be skipped because the cluster is unusable
   */
  record Result(String summary, List<String> details, List<String> violations, boolean aborted) {

    public Result {
      details = List.copyOf(details);
      violations = List.copyOf(violations);
    }

    Result(String summary, List<String> details, List<String> violations) {
      this(summary, details, violations, false);
    }

    static Result aborted(String reason) {
      return new Result("", List.of(), List.of(reason), true);
    }
  }
}
