package io.actormesh.runtime.policy;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the settings in the policy of an external service that only a host could apply.
 *
 * @hidden
 */
@ApiStatus.Internal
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
    return Stream.concat(keys, limits)
        .sorted()
        .map(key -> key + " has no effect, because an external service has no host");
  }
}
