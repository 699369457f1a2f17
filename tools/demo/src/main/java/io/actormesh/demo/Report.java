package io.actormesh.demo;

import io.actormesh.demo.Outcome.Kind;
import io.actormesh.demo.Scenario.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The final report, which collects the results of all steps of the demo. */
final class Report {

  private static final String TOTAL = "Total";

  private record Entry(String title, Result result) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(String title, Result result) {
    entries.add(new Entry(title, result));
  }

  /**
   * Returns the violations that the steps reported, plus a violation if any request failed without
   * an error code or received no response.
   */
  List<String> violations(Window all) {
    List<String> violations = new ArrayList<>();
    for (Entry entry : entries) {
      entry.result().violations().forEach(text -> violations.add(entry.title() + ": " + text));
    }
    describe(all, Kind.NO_ERROR_CODE, "failed without an error code").ifPresent(violations::add);
    describe(all, Kind.NO_RESPONSE, "got no response").ifPresent(violations::add);
    return violations;
  }

  private static Optional<String> describe(Window all, Kind kind, String problem) {
    Window matching = all.filter(outcome -> outcome.kind() == kind);
    String count = Text.count(matching.requests(), "request", "requests");
    return matching.outcomes().stream()
        .findFirst()
        .map(first -> count + " " + problem + ", for example: " + first.detail());
  }

  /** Returns a row for each step that has a summary, followed by the total. */
  List<String> summary(Window all, Duration elapsed) {
    List<Entry> shown = entries.stream().filter(e -> !e.result().summary().isEmpty()).toList();
    int width = shown.stream().mapToInt(e -> e.title().length()).max().orElse(TOTAL.length()) + 2;
    List<String> rows = new ArrayList<>();
    shown.forEach(e -> rows.add("  " + Text.pad(e.title(), width) + e.result().summary()));
    rows.add("  " + Text.pad(TOTAL, width) + all.failed() + "; " + Text.seconds(elapsed));
    return rows;
  }
}
