package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Utility methods that format durations, rates and other values for display. */
final class TextFormats {

  private static final String PLACEHOLDER = "-";

  private TextFormats() {}

  static String text(JsonNode row, String field) {
    String text = row.path(field).asText();
    return text.isEmpty() ? PLACEHOLDER : text;
  }

  /** Formats a JSON value of any type on a single line. */
  static String value(JsonNode row, String field) {
    JsonNode value = row.path(field);
    return value.isContainerNode() ? value.toString() : text(row, field);
  }

  /** Formats a number with two decimal places, so that the values in a column line up. */
  static String decimal(JsonNode row, String field) {
    JsonNode number = row.path(field);
    return number.isNumber() ? String.format(Locale.ROOT, "%.2f", number.asDouble()) : PLACEHOLDER;
  }

  /** Formats the multi-line {@code settings} field on a single line. */
  static String settings(JsonNode row) {
    return settings(row, "settings");
  }

  /** Formats the multi-line settings in the given field on a single line. */
  static String settings(JsonNode row, String field) {
    return text(row, field).replaceAll("\\s*\\n\\s*", " ");
  }

  /** Formats a count with a singular or plural noun, such as {@code 1 node} or {@code 2 nodes}. */
  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  static String rate(JsonNode stats, String field) {
    return rate(stats.path(field).asDouble());
  }

  /**
   * Returns the number of failed calls per second, excluding calls that the service rejected with
   * an application error.
   */
  static double failureRate(JsonNode calls) {
    double rejected = calls.path("rejectedPerSecond").asDouble();
    return Math.max(0, calls.path("failuresPerSecond").asDouble() - rejected);
  }

  static String rate(double rate) {
    return rate == 0 ? "0" : String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%.0f", rate);
  }

  /** Formats a latency given in microseconds, using µs, ms or s depending on its magnitude. */
  static String latency(JsonNode stats, String field) {
    JsonNode micros = stats.path(field);
    if (!micros.isNumber()) {
      return PLACEHOLDER;
    }
    double value = micros.asDouble();
    if (value < 1000) {
      return String.format(Locale.ROOT, "%.0f µs", value);
    }
    return value < 1_000_000
        ? String.format(Locale.ROOT, value < 10_000 ? "%.1f ms" : "%.0f ms", value / 1000)
        : String.format(Locale.ROOT, "%.1f s", value / 1_000_000);
  }

  /** Formats the time elapsed since the timestamp in the given field, such as {@code 3 min}. */
  static String age(JsonNode row, String field, Instant now) {
    String text = row.path(field).asText();
    try {
      return duration(Duration.between(Instant.parse(text), now));
    } catch (DateTimeException e) {
      return text.isEmpty() ? PLACEHOLDER : text;
    }
  }

  static String duration(long millis) {
    return duration(Duration.ofMillis(millis));
  }

  private static String duration(Duration duration) {
    // The duration is negative if the node's clock is ahead of the local clock.
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 120) {
      return seconds + " s";
    }
    if (seconds < 7200) {
      return seconds / 60 + " min";
    }
    return seconds < 172_800 ? seconds / 3600 + " h" : seconds / 86_400 + " d";
  }

  /**
   * Replaces control characters. Keys and error messages contain text from clients, which could
   * otherwise inject escape sequences into the terminal.
   */
  static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }

  static List<String> list(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(each -> texts.add(each.asText()));
    return texts;
  }
}
