package io.actormesh.benchmarks.aged;

import io.actormesh.benchmarks.durable.EventStore;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Measures writes on an empty database and on ten million events in a million entities, and then
 * runs the {@link Cases} under the same traffic. The system property {@code aged.scale} multiplies
 * the history and the durations.
 */
public final class AgedBenchmark {

  private static final double SCALE = Double.parseDouble(System.getProperty("aged.scale", "1"));
  private static final int KEYS = Cases.scaled(1_000_000, SCALE);
  private static final int WARM_UP_MILLIS = Cases.scaled(30_000, SCALE);
  private static final int MEASURED_MILLIS = Cases.scaled(20_000, SCALE);

  private AgedBenchmark() {}

  /** Runs the benchmark on the database with the given JDBC URL, or on that of the environment. */
  public static void main(String[] arguments) {
    try {
      run(new History(arguments.length == 0 ? new EventStore().url() : arguments[0]));
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private static void run(History history) throws Exception {
    print("%-44s %8s %14s %14s  %s", "case", "seconds", "write p99, ms", "failed writes", "result");
    try (DiaryNode diary = new DiaryNode(history.url(), List.of(DiaryNode.LARGE_ROWS))) {
      for (int bytes : Cases.EVENT_SIZES) {
        Cases.get(diary.write(DiaryNode.HEAVY, "sample" + bytes, bytes));
      }
      try (Traffic traffic = new Traffic(diary, KEYS)) {
        measureWrites("writes on an empty database", traffic);
      }
    }
    history.execute("DELETE FROM event_journal WHERE persistence_id LIKE 'old|%'");
    history.add("old|", KEYS, 10, 1, false);
    Cases.prepare(history, SCALE);
    history.execute("VACUUM ANALYZE");
    history.execute("CHECKPOINT");
    try (DiaryNode diary =
            new DiaryNode(history.url(), List.of(DiaryNode.LARGE_ROWS, DiaryNode.ADDED));
        Traffic traffic = new Traffic(diary, KEYS)) {
      Cases cases = new Cases(diary, history, SCALE);
      measure("add a view to a service with three events", traffic, cases::addView);
      measureWrites(String.format(Locale.ROOT, "writes on %,d events", 10L * KEYS), traffic);
      measure(
          "recover 50 entities of 10,000 events", traffic, () -> cases.recover("long", 50, 10_000));
      measure(
          "recover 40 entities of 400 events of 10 kB",
          traffic,
          () -> cases.recover("wide", 40, 400));
      measure("erase an entity with a long history", traffic, cases::erase);
      measure("consume while the target is down", traffic, cases::survivePeriodWithoutTarget);
      measure("read states of 20 kB beyond the heap", traffic, cases::readLargeStates);
      measure("write and page(500) rows of 200 kB", traffic, cases::pageLargeRows);
    }
  }

  private static void measureWrites(String name, Traffic traffic) throws Exception {
    Thread.sleep(WARM_UP_MILLIS);
    measure(
        name,
        traffic,
        () -> {
          Thread.sleep(MEASURED_MILLIS);
          return Traffic.RATE + " writes/s";
        });
  }

  private static void measure(String name, Traffic traffic, Callable<String> operation)
      throws Exception {
    var unused = traffic.next();
    long start = System.nanoTime();
    String result = operation.call();
    Traffic.Period writes = traffic.next();
    print(
        "%-44s %8.1f %14.1f %14d  %s",
        name, (System.nanoTime() - start) / 1e9, writes.p99Millis(), writes.failed(), result);
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
