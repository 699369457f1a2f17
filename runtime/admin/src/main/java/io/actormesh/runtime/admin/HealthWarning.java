package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.LimitHolders;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.util.List;
import java.util.Set;

/**
 * A warning that does not affect readiness.
 *
 * @param check the name of the check that raised the warning, such as {@code front-door}
 * @param reason a sentence that describes the problem
 */
public record HealthWarning(String check, String reason) {

  /** The name of the check that reports exemptions from access rules. */
  public static final String ACCESS = "access";

  /** The name of the check that reports authorization by an inferred user. */
  public static final String AMBIENT = "ambient";

  /** The name of the check that reports that the inference of users has failed. */
  public static final String CONTEXT = "context";

  /**
   * Returns the warnings for the probes and the list of nodes, which show no entity keys, stacks or
   * gaps in access rules.
   */
  static List<HealthWarning> published(List<HealthWarning> warnings) {
    return warnings.stream()
        .filter(warning -> !Set.of(ACCESS, AMBIENT, CONTEXT).contains(warning.check))
        .map(warning -> new HealthWarning(warning.check, warning.publishedReason()))
        .toList();
  }

  private String publishedReason() {
    return check.equals(StuckHandlerWarning.CHECK)
        ? StuckHandlerWarning.withoutDetails(reason)
        : LimitHolders.withoutKey(reason);
  }
}
