package io.actormesh.membership.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The notable events of a run. They are formatted only when they are printed. */
final class Trace {

  private record Event(long atMillis, Object subject, String text) {}

  private final List<Event> events = new ArrayList<>();

  void add(long atMillis, Object subject, String text) {
    events.add(new Event(atMillis, subject, text));
  }

  int size() {
    return events.size();
  }

  /** Returns the time of the first event with the given text, which must exist. */
  long timeOf(String text) {
    return events.stream()
        .filter(event -> event.text().equals(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No event: " + text + "\n" + format(0, size())))
        .atMillis();
  }

  /** Returns the events in a range of positions, with times relative to the first fault. */
  String format(int from, int to) {
    StringBuilder lines = new StringBuilder();
    for (Event event : events.subList(Math.max(0, from), Math.min(size(), to))) {
      double seconds = (event.atMillis() - Simulation.WARM_UP_MILLIS) / 1000.0;
      lines.append(
          String.format(Locale.ROOT, "%9.3f %s %s%n", seconds, event.subject(), event.text()));
    }
    return lines.toString();
  }
}
