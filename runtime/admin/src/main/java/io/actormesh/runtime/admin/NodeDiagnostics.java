package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.ConfiguredValue;
import io.actormesh.runtime.telemetry.FailedCalls;
import java.util.List;
import java.util.Map;

/**
 * The data from which a mesh check finds the cause of failed calls.
 *
 * @param failedCalls the node's calls that have failed after all attempts
 * @param databaseProblem the reason why the database is unavailable, or an empty string
 * @param settings the configured policy settings of each hosted service, and the membership
 *     settings under {@link #MEMBERSHIP}
 */
public record NodeDiagnostics(
    List<FailedCalls.Count> failedCalls,
    String databaseProblem,
    Map<String, Map<String, ConfiguredValue>> settings) {

  /** The key of the membership settings, which is not a valid service name. */
  public static final String MEMBERSHIP = "(membership)";

  public NodeDiagnostics {
    failedCalls = List.copyOf(failedCalls);
    settings = Map.copyOf(settings);
  }
}
