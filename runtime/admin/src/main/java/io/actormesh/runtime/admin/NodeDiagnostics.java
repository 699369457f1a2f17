package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.ConfiguredValue;
import io.actormesh.runtime.telemetry.FailedCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The data from which a mesh check finds the cause of failed calls. Preview 4 and earlier do not
 * report it.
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

  /** Returns the failed calls by service and failure code, as Preview 4 and earlier expect them. */
  public Map<String, Map<String, Long>> failedCallsByService() {
    return failedCalls.stream()
        .collect(
            Collectors.groupingBy(
                FailedCalls.Count::service,
                Collectors.toMap(FailedCalls.Count::code, FailedCalls.Count::count, Long::sum)));
  }

  /** Converts the failure counts of Preview 4 and earlier, which name no callers. */
  static NodeDiagnostics ofEarlierRelease(Map<String, Map<String, Long>> failedCalls) {
    List<FailedCalls.Count> counts = new ArrayList<>();
    failedCalls.forEach(
        (service, codes) ->
            codes.forEach(
                (code, count) -> counts.add(new FailedCalls.Count("", service, code, count, 0))));
    return new NodeDiagnostics(counts, "", Map.of());
  }
}
