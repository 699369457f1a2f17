package io.actormesh.runtime.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.Priority;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Converts the defaults of a client to and from an element of an actor path, such as {@code
 * key=cart-1&deadline=PT2S}. The text omits the owner, the identity and the parent call.
 */
final class DefaultsText {

  private static final String NONE = "default";
  private static final String HEADER = "header:";

  private DefaultsText() {}

  static String format(CallDefaults defaults) {
    StringJoiner text = new StringJoiner("&").setEmptyValue(NONE);
    String key = defaults.values().entityKey();
    if (key != null) {
      // An invalid key must remain invalid, but URL encoding would replace an unpaired surrogate.
      text.add("key=" + (HeldPartitions.validateKey("key", key).isEmpty() ? encode(key) : ""));
    }
    if (defaults.idempotencyKey() != null) {
      text.add("idempotency-key=" + encode(defaults.idempotencyKey()));
    }
    if (defaults.step().name() != null && !defaults.step().implicit()) {
      text.add("step=" + encode(defaults.step().name()));
    }
    if (defaults.deadline() != null) {
      text.add((defaults.detached() ? "detached=" : "deadline=") + defaults.deadline());
    }
    if (defaults.priority() != null) {
      text.add("priority=" + defaults.priority().name());
    }
    if (defaults.session() != null) {
      text.add("session=" + defaults.session().token());
    }
    new TreeMap<>(defaults.baggage().toMap())
        .forEach((name, value) -> text.add(HEADER + encode(name) + "=" + encode(value)));
    return text.toString();
  }

  /**
   * Applies the output of {@link #format} to the given defaults.
   *
   * @param sessions restores the session of a token
   * @throws IllegalArgumentException if the text is malformed
   */
  static CallDefaults parse(String text, CallDefaults base, Function<String, Session> sessions) {
    CallDefaults defaults = base;
    for (String entry : text.equals(NONE) ? new String[0] : text.split("&", -1)) {
      int separator = entry.indexOf('=');
      String name = URLDecoder.decode(entry.substring(0, Math.max(0, separator)), UTF_8);
      String value = URLDecoder.decode(entry.substring(separator + 1), UTF_8);
      defaults =
          switch (name) {
            case "key" -> defaults.withValues(defaults.values().withEntityKey(value));
            case "idempotency-key" -> defaults.withIdempotencyKey(value);
            case "step" -> defaults.withStep(new DeliveryStep(value, false, null, null, null));
            case "deadline" -> defaults.withDeadline(duration(value));
            case "detached" -> defaults.detachedFor(duration(value));
            case "priority" -> defaults.withPriority(Priority.valueOf(value));
            case "session" -> defaults.withSession(sessions.apply(value));
            default -> defaults.withHeader(headerName(name), value);
          };
    }
    return defaults;
  }

  private static String headerName(String name) {
    if (!name.startsWith(HEADER)) {
      throw new IllegalArgumentException("Unknown client setting: " + name);
    }
    return name.substring(HEADER.length());
  }

  private static Duration duration(String text) {
    try {
      return Duration.parse(text);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("Invalid deadline: " + text, e);
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
