package io.actormesh.demo;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Prints the demo's progress. Each progress line summarizes the requests that completed since the
 * previous line, so the lines add up to the totals. On a terminal, a live table below the lines
 * shows the requests of the last second by node and operation. Thread-safe.
 */
final class Progress {

  private static final Duration LINE_INTERVAL = Duration.ofSeconds(5);
  private static final String TABLE_ROW = "   %-28s%9s%8s%11s%11s";

  private final Outcomes outcomes;
  private final PrintStream out;
  private final boolean terminal;
  private final LongSupplier clock;
  private final long startNanos;
  private long lineNanos;
  private int linePosition;
  private int tablePosition;
  private int tableHeight;
  private boolean closed;

  /**
   * Creates a progress printer.
   *
   * @param clock a monotonic clock in nanoseconds
   */
  Progress(Outcomes outcomes, PrintStream out, boolean terminal, LongSupplier clock) {
    this.outcomes = outcomes;
    this.out = out;
    this.terminal = terminal;
    this.clock = clock;
    this.startNanos = clock.getAsLong();
    this.lineNanos = startNanos;
  }

  /** Prints a permanent line above the live table. */
  synchronized void print(String line) {
    if (!closed) {
      eraseTable();
      out.println(line);
    }
  }

  /** Prints a progress line if one is due, and redraws the live table. Called once per second. */
  synchronized void tick() {
    if (clock.getAsLong() - lineNanos >= LINE_INTERVAL.toNanos()) {
      flush();
    }
    if (terminal && !closed) {
      drawTable();
    }
  }

  /** Prints a progress line if any requests have completed since the previous line. */
  synchronized void flush() {
    long now = clock.getAsLong();
    Window window = outcomes.from(linePosition);
    if (window.requests() > 0) {
      print(
          String.format(
              Locale.ROOT,
              "   [%4.1f - %4.1f s] %,7d requests %,4d failed   median %8s   p99 %9s",
              (lineNanos - startNanos) / 1e9,
              (now - startNanos) / 1e9,
              window.requests(),
              window.failures().size(),
              Text.millis(window.percentile(0.5)),
              Text.millis(window.percentile(0.99))));
    }
    linePosition += window.requests();
    lineNanos = now;
  }

  /** Removes the live table and ignores further output. */
  synchronized void close() {
    eraseTable();
    closed = true;
  }

  private void drawTable() {
    Window window = outcomes.from(tablePosition);
    tablePosition += window.requests();
    List<String> rows = new ArrayList<>();
    if (window.requests() > 0) {
      rows.add(TABLE_ROW.formatted("Last second", "requests", "failed", "median", "p99"));
    }
    window.byNodeAndOperation().forEach((name, requests) -> rows.add(row(name, requests)));
    eraseTable();
    rows.forEach(out::println);
    tableHeight = rows.size();
    out.flush();
  }

  private static String row(String name, Window window) {
    return TABLE_ROW.formatted(
        name,
        window.requests(),
        window.failures().size(),
        Text.millis(window.percentile(0.5)),
        Text.millis(window.percentile(0.99)));
  }

  private void eraseTable() {
    if (tableHeight > 0) {
      out.print("\033[" + tableHeight + "A\033[J");
      tableHeight = 0;
    }
  }
}
