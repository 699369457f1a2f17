package io.actormesh.runtime.admin;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes the recent failures of external services by endpoint. It copies only the status from a
 * failure's message, because the rest requires the write role.
 */
final class ExternalEndpointFailures {

  /** The time for which the check counts rare failures. */
  private static final Duration MAX_AGE = Duration.ofMinutes(2);

  // Nodes exchange their failures as text.
  private static final Pattern STATUS =
      Pattern.compile("^The service (responded with (?:HTTP status \\d+|gRPC status [A-Z_]+))");
  private static final Pattern ATTEMPT = Pattern.compile("^(\\S+?)(?:/\\d+)?: MESH-");

  private ExternalEndpointFailures() {}

  /**
   * Returns the descriptions for those of the services that are external. A service that only other
   * nodes declare is recognized by the status in its failures.
   */
  static Map<String, List<String>> of(
      List<String> services, Predicate<String> declared, List<FailureReport> failures) {
    Map<String, List<String>> external = new HashMap<>();
    for (String service : services) {
      List<FailureReport> recent =
          failures.stream()
              .filter(
                  each -> each.service().equals(service) && each.millisAgo() < MAX_AGE.toMillis())
              .toList();
      if (declared.test(service)
          || recent.stream().anyMatch(each -> STATUS.matcher(each.message()).find())) {
        external.put(
            service,
            recent.stream().flatMap(ExternalEndpointFailures::describe).distinct().toList());
      }
    }
    return external;
  }

  private static Stream<String> describe(FailureReport failure) {
    if (failure.attempts().isEmpty()) {
      return Stream.empty();
    }
    Matcher status = STATUS.matcher(failure.message());
    String outcome = status.find() ? status.group(1) : "failed with " + failure.code();
    return ATTEMPT
        .matcher(failure.attempts().get(failure.attempts().size() - 1))
        .results()
        .map(attempt -> attempt.group(1) + " " + outcome);
  }
}
