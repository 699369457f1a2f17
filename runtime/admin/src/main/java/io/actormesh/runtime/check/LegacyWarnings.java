package io.actormesh.runtime.check;

import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the warnings of nodes up to Preview 6, which send only their text. */
public final class LegacyWarnings {

  private static final Pattern STUCK_SERVICE =
      Pattern.compile(" of service (\\S+) ha(?:s|ve) been stuck");
  private static final Pattern MOVING_SERVICE =
      Pattern.compile("partition \\d+ of (\\S+) is overdue");
  private static final Pattern HOLDING_SERVICE =
      Pattern.compile("(?s).* ([^ /]+)(?:/\\S+)? holds ");
  private static final Pattern EXPIRY =
      Pattern.compile("expires at (\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z)");

  private LegacyWarnings() {}

  public static ReportedWarning parse(String check, String text) {
    return new ReportedWarning(
        check,
        switch (check) {
          case "stuck" -> stuck(text);
          case "handoff" ->
              NodeWarning.of(
                  Kind.OVERDUE_HANDOFF,
                  find(MOVING_SERVICE, text),
                  text.split(" Keys: '", 2)[0],
                  text);
          case "limits" -> limit(text);
          default -> other(text);
        });
  }

  private static NodeWarning stuck(String text) {
    String summary = text.split(" Details: ", 2)[0];
    boolean exclusive = summary.endsWith(" No other actor may serve the affected calls.");
    return NodeWarning.of(
        exclusive ? Kind.STUCK_ENTITY_OR_SINGLETON : Kind.STUCK_ACTOR,
        find(STUCK_SERVICE, summary),
        summary,
        text);
  }

  private static NodeWarning limit(String text) {
    String summary =
        text.replaceFirst(
            "(?s)rejecting work, and key '.*' of ", "rejecting work, and one key of ");
    Kind limit = text.startsWith("The limit overload ") ? Kind.ADAPTIVE_LIMIT : Kind.FIXED_LIMIT;
    return NodeWarning.of(
        summary.equals(text) ? limit : Kind.BUSY_KEY,
        find(HOLDING_SERVICE, summary),
        summary,
        text);
  }

  private static NodeWarning other(String text) {
    String expiry = find(EXPIRY, text);
    if (expiry.isEmpty()) {
      return NodeWarning.of(text);
    }
    Kind kind =
        text.contains(" CA certificate ") ? Kind.EXPIRING_AUTHORITY : Kind.EXPIRING_CERTIFICATE;
    return new NodeWarning(kind, "", text, text, Instant.parse(expiry));
  }

  private static String find(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }
}
