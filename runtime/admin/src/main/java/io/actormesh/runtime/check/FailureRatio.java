package io.actormesh.runtime.check;

import io.actormesh.runtime.failure.FailureCode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The failed or rejected part of some calls.
 *
 * @param counts the number of unsuccessful calls, by failure code
 */
record FailureRatio(Map<String, Long> counts, long total) {

  /** The minimum number of failures. Fewer may be random noise. */
  private static final int MIN_FAILURES = 3;

  private static final double THRESHOLD = 0.01;

  private long failures() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  boolean isSignificant() {
    return failures() >= MIN_FAILURES && failures() > THRESHOLD * total;
  }

  /** Returns the failure codes, the most frequent first. */
  private List<String> codes() {
    return new TreeMap<>(counts)
        .entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(Map.Entry::getKey)
            .toList();
  }

  /** Returns the most frequent failure code, or empty if a newer release has added it. */
  Optional<FailureCode> mainCode() {
    String main = codes().get(0);
    return Arrays.stream(FailureCode.values()).filter(each -> each.code().equals(main)).findFirst();
  }

  /** Returns a sentence that starts with the percentage and continues with the given text. */
  String describe(String text) {
    long all = Math.max(failures(), total);
    return String.format(
        Locale.ROOT,
        "%.0f%% of %s: %d of %d (%s).",
        Math.max(1, 100.0 * failures() / all),
        text,
        failures(),
        all,
        String.join(", ", codes()));
  }

  String meaning() {
    return mainCode().map(FailureCode::meaning).orElse("");
  }

  String fix() {
    return mainCode().map(FailureCode::fix).orElse("See the error code reference.");
  }
}
