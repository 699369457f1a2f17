package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.TrafficRule;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings in the policy of an external service that only a host could apply. */
public final class HostOnlySettings {

  private static final Pattern KEYS =
      Pattern.compile(
          "codec|execution|blocking-threads|instances|max-payload|restart\\..*|throttle\\.(queue.*|instance-.*"
              + "|moving-calls|newest-first|algorithm|weights)");

  private HostOnlySettings() {}

  /** Returns a warning for each such setting, or none if the policy belongs to a mesh service. */
  public static Stream<String> warnings(Prospect prospect) {
    if (!prospect.external()) {
      return Stream.empty();
    }
    Stream<String> keys =
        prospect.effective().values().entrySet().stream()
            .filter(each -> each.getValue().level() == EffectivePolicy.Level.SERVICE)
            .map(Map.Entry::getKey)
            .filter(KEYS.asMatchPredicate());
    Stream<String> limits =
        prospect.policy().throttle().limits().stream()
            .filter(limit -> limit.at() == CallLimit.At.SERVICE)
            .map(limit -> limit.path() + " with at = service");
    return Stream.concat(
        Stream.concat(keys, limits)
            .sorted()
            .map(key -> key + " has no effect, because an external service has no host"),
        misspelledOperations(prospect.policy()));
  }

  /** Finds operations that are spelled as in a contract. Only access rules accept that spelling. */
  private static Stream<String> misspelledOperations(ServicePolicy policy) {
    TrafficPolicy traffic = policy.traffic();
    Stream<String> inConditions =
        Stream.of(
                traffic.routes().stream().map(TrafficRule::when),
                traffic.faults().stream().map(FaultRule::when),
                traffic.mirrors().stream().map(MirrorRule::when),
                traffic.priorities().stream().map(PriorityRule::when),
                policy.throttle().quotas().stream().map(QuotaRule::when),
                policy.throttle().limits().stream().map(CallLimit::when))
            .flatMap(matches -> matches)
            .flatMap(match -> CallMatches.operations(match).stream());
    return Stream.concat(policy.operations().keySet().stream(), inConditions)
        .filter(name -> name.matches("[a-z][a-z0-9-]*"))
        .distinct()
        .sorted()
        .map(
            name ->
                "the operation "
                    + name
                    + " probably matches no call (expected: an HTTP method such as DELETE, or a"
                    + " gRPC method such as AddItem)");
  }
}
