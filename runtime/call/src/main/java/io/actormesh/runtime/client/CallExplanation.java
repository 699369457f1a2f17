package io.actormesh.runtime.client;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.runtime.policy.OperationPolicy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * An explanation of where a call would currently be routed, and why.
 *
 * @param service the name of the target service
 * @param operation the name of the target operation
 * @param route the routing decision, including the candidate endpoints
 * @param retries a human-readable description of how the call would be retried after a failure
 * @param deadline the maximum duration of the call according to the policy
 * @param hedging a human-readable description of how the call would be hedged, or an empty string
 *     if the policy does not enable hedging
 */
public record CallExplanation(
    String service,
    String operation,
    Explanation route,
    String retries,
    Duration deadline,
    String hedging) {

  /** Creates the explanation of a call without hedging. */
  public CallExplanation(
      String service, String operation, Explanation route, String retries, Duration deadline) {
    this(service, operation, route, retries, deadline, "");
  }

  /**
   * Creates an explanation from a routing decision and the operation's policy.
   *
   * @param retriesLeft the number of retries remaining in this node's retry budget for the service
   * @hidden
   */
  @ApiStatus.Internal
  public static CallExplanation of(
      String service,
      String operation,
      Explanation route,
      OperationPolicy policy,
      long retriesLeft) {
    return of(service, operation, route, policy, false, retriesLeft);
  }

  static CallExplanation of(
      String service,
      String operation,
      Explanation route,
      OperationPolicy policy,
      boolean deduplicated,
      long retriesLeft) {
    String retryDescription =
        policy.maxAttempts() == 1
            ? "The call is attempted once and is not retried."
            : "The call is attempted up to "
                + policy.maxAttempts()
                + " times. It is retried if no endpoint has started it"
                + describeRetriesAfterStart(policy, deduplicated)
                + (retriesLeft > 0
                    ? " Retries left in the retry budget: " + retriesLeft + "."
                    : " However, the retry budget is exhausted, so the call would currently not be"
                        + " retried after a rejection or failure.");
    return new CallExplanation(service, operation, route, retryDescription, policy.deadline());
  }

  CallExplanation withHedging(String description) {
    return new CallExplanation(service, operation, route, retries, deadline, description);
  }

  private static String describeRetriesAfterStart(OperationPolicy policy, boolean deduplicated) {
    if (!policy.idempotent() && !deduplicated) {
      return ", and never after it may have started.";
    }
    String because = ". Because it is " + (deduplicated ? "deduplicated" : "idempotent");
    return policy.retry().failures()
        ? because
            + " and retry.failures is on, it is also retried if it may"
            + " have started or if the service fails."
        : because
            + ", it is also retried if it may have started, but not if"
            + " the service fails.";
  }

  /**
   * Returns this explanation as a map that can be serialized to JSON. The map has a stable
   * iteration order and contains only strings, numbers, booleans, lists and maps.
   */
  public Map<String, Object> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("service", service);
    map.put("operation", operation);
    map.put("picked", route.picked());
    map.put("because", route.because());
    map.put("rule", route.rule());
    map.put("panic", route.panic());
    map.put("candidates", candidates(route.candidates()));
    map.put("retries", retries);
    map.put("hedging", hedging);
    map.put("deadline", deadline.toMillis() + " ms");
    return map;
  }

  private static List<Map<String, Object>> candidates(List<Explanation.Candidate> candidates) {
    return candidates.stream().map(CallExplanation::candidate).toList();
  }

  private static Map<String, Object> candidate(Explanation.Candidate candidate) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("endpoint", candidate.endpoint());
    map.put("zone", candidate.zone());
    map.put("version", candidate.version());
    map.put("weight", candidate.weight());
    map.put("excluded", candidate.excluded());
    if (!Double.isNaN(candidate.score())) {
      map.put("score", rounded(candidate.score()));
    }
    map.put("callsInHand", rounded(candidate.calls()));
    return map;
  }

  /** Rounds a value for display. The score of an endpoint that only fails is infinite. */
  static double rounded(double value) {
    return Math.round(Math.min(value, 999_999) * 1000) / 1000.0;
  }
}
