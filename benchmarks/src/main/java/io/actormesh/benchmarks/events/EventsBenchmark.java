package io.actormesh.benchmarks.events;

import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.ingress.LoadTool;
import java.util.List;
import java.util.Locale;

/**
 * Runs the sections of the benchmark, each on empty tables. The system property {@code
 * events.scale} multiplies all durations and backlog sizes.
 */
public final class EventsBenchmark {

  /** The sections in their default order. The first one also warms up the JVM for the others. */
  private static final List<String> SECTIONS = List.of("writes", "latency", "backlog", "triggers");

  private static final double SCALE = Double.parseDouble(System.getProperty("events.scale", "1"));

  private EventsBenchmark() {}

  /** Runs the sections that the arguments name, or all sections if there are no arguments. */
  public static void main(String[] arguments) throws Exception {
    List<String> chosen = arguments.length == 0 ? SECTIONS : List.of(arguments);
    if (!SECTIONS.containsAll(chosen)) {
      exit("Unknown section in " + chosen + " (expected: any of " + SECTIONS + ")");
    }
    if (chosen.contains("writes")) {
      LoadTool.WRK.missing().ifPresent(EventsBenchmark::exit);
    }
    EventStore store = new EventStore();
    for (String section : chosen) {
      store.reset();
      switch (section) {
        case "writes" -> WriteRate.measure(store);
        case "latency" -> DeliveryLatency.measure(store);
        case "triggers" -> TriggerCost.measure(store);
        default -> Backlog.measure(store);
      }
      System.out.println();
    }
  }

  private static void exit(String problem) {
    System.err.println(problem);
    System.exit(2);
  }

  /** Applies {@code events.scale} to a duration or size. The result is at least 1. */
  static int scaled(int value) {
    return (int) Math.max(1, Math.round(value * SCALE));
  }

  static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
