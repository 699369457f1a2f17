package io.actormesh.runtime.client.layer;

import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.FaultRule;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A parser for the {@value #HEADER} header, with which a single request can inject faults, as in
 * {@code pricing=200ms, stock/reserve=refuse}. The header propagates to all downstream calls of the
 * request.
 */
public final class RequestedFaults {

  /** The lowercase name of the header. */
  public static final String HEADER = "mesh-fault";

  private static final Pattern PART =
      Pattern.compile(
          "\\s*(?<service>[^=/,\\s]+)(/(?<operation>[^=/,\\s]+))?="
              + "(?<refuse>refuse)?((?<amount>[0-9]{1,6})(?<unit>ms|s))?\\s*");

  private RequestedFaults() {}

  /**
   * Validates a header value.
   *
   * @throws IllegalArgumentException if the value is not a valid list of faults
   */
  public static void validate(String text) {
    for (String part : text.split(",", -1)) {
      Matcher matcher = PART.matcher(part);
      if (!matcher.matches()
          || (matcher.group("refuse") == null) == (matcher.group("unit") == null)) {
        throw new IllegalArgumentException(
            "Invalid Mesh-Fault header entry: '"
                + part.strip()
                + "' (expected: <service>=refuse or <service>/<operation>=200ms)");
      }
    }
  }

  /**
   * Returns the fault that the header value requests for the given operation, or null if there is
   * none.
   */
  static @Nullable FaultRule of(String text, String service, String operation) {
    for (String part : text.split(",", -1)) {
      Matcher matcher = PART.matcher(part);
      if (matcher.matches()
          && matcher.group("service").equals(service)
          && (matcher.group("operation") == null || matcher.group("operation").equals(operation))) {
        return new FaultRule(CallMatch.ALL, 1, delay(matcher), matcher.group("refuse") != null);
      }
    }
    return null;
  }

  private static Duration delay(Matcher matcher) {
    String unit = matcher.group("unit");
    if (unit == null) {
      return Duration.ZERO;
    }
    long amount = Long.parseLong(matcher.group("amount"));
    return unit.equals("ms") ? Duration.ofMillis(amount) : Duration.ofSeconds(amount);
  }
}
