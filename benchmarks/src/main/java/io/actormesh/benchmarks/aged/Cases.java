package io.actormesh.benchmarks.aged;

import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.runtime.view.ViewStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The operations whose cost must not depend on the history. Each returns a description of its
 * result, and throws if the result is wrong.
 *
 * @param scale the factor for the sizes that need not exceed the heap
 */
record Cases(DiaryNode diary, History history, double scale) {

  static final List<Integer> EVENT_SIZES = List.of(1, 10_000, 20_000, 200_000);

  /** The number of states of 20 kB, which need a quarter more than the heap. */
  private static final int LARGE_STATES = (int) (Runtime.getRuntime().maxMemory() / 16_000);

  /** The number of rows of 200 kB. */
  private static final int LARGE_ROWS = 600;

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  static void prepare(History history, double scale) throws Exception {
    history.add("heavy|state", LARGE_STATES, 1, 20_000, false);
    history.add("heavy|long", 50, 10_000, 1, false);
    history.add("heavy|wide", 40, 400, 10_000, false);
    history.add("heavy|erased", 1, scaled(600_000, scale), 1, false);
    history.add("small|", 1, 3, 1, false);
  }

  static int scaled(int size, double scale) {
    return (int) (size * scale);
  }

  String addView() throws Exception {
    awaitReady(DiaryNode.ADDED);
    check(1, get(diary.node.asService().view(DiaryNode.ADDED).count()));
    return "ready";
  }

  String readLargeStates() throws Exception {
    for (int first = 1; first + 3 <= LARGE_STATES; first += 4) {
      countAll("state", first, 4, 1);
    }
    return String.format(Locale.ROOT, "%,d entities", LARGE_STATES);
  }

  String recover(String prefix, int keys, int events) throws Exception {
    countAll(prefix, 1, keys, events);
    return "recovered";
  }

  private void countAll(String prefix, int first, int keys, int events) throws Exception {
    for (CompletionStage<Long> count :
        IntStream.range(first, first + keys)
            .mapToObj(key -> diary.count(DiaryNode.HEAVY, prefix + key))
            .toList()) {
      check(events, get(count));
    }
  }

  String pageLargeRows() throws Exception {
    history.add("paged|", LARGE_ROWS, 1, 200_000, true);
    await(() -> history.count("actormesh_pending") == 0);
    // The second event of each key makes the view read its stored row.
    List<CompletableFuture<Long>> writes = new ArrayList<>();
    for (int key = 1; key <= LARGE_ROWS; key++) {
      writes.add(
          diary.write(DiaryNode.PAGED, Integer.toString(key), 200_000).toCompletableFuture());
      if (writes.size() == 4) {
        get(CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)));
        writes.clear();
      }
    }
    int rows = 0;
    int pages = 0;
    String cursor = "";
    do {
      ViewPage<DiaryNode.Row> page =
          get(diary.node.asService().view(DiaryNode.LARGE_ROWS).page(500, cursor));
      rows += page.rows().size();
      pages++;
      cursor = page.next().orElse("");
    } while (!cursor.isEmpty());
    check(LARGE_ROWS, rows);
    return rows + " rows in " + pages + " pages";
  }

  String erase() throws Exception {
    int deleted = get(diary.node.asService().entities("heavy").erase("erased1"));
    check(scaled(600_000, scale), deleted);
    check(0, get(diary.count(DiaryNode.HEAVY, "erased1")));
    return String.format(Locale.ROOT, "%,d rows", deleted);
  }

  String survivePeriodWithoutTarget() throws Exception {
    int keys = scaled(20_000, scale);
    diary.targetDown = true;
    history.add("mailed|", keys, 1, 1, true);
    await(() -> history.count("actormesh_pending WHERE failed_number > 0") == keys);
    long before = diary.attempts.sum();
    Thread.sleep(scaled(10_000, scale));
    double rate = (diary.attempts.sum() - before) / (10 * scale);
    long start = System.nanoTime();
    diary.targetDown = false;
    await(() -> history.count("actormesh_pending") == 0);
    return String.format(
        Locale.ROOT,
        "%.1f attempts/s, caught up in %.1f s",
        rate,
        (System.nanoTime() - start) / 1e9);
  }

  private void awaitReady(View<?> view) throws Exception {
    await(() -> get(diary.node.asService().view(view).status()) == ViewStatus.READY);
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("The case has not ended after " + TIMEOUT);
      }
      Thread.sleep(200);
    }
  }

  static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static void check(long expected, long actual) {
    if (actual != expected) {
      throw new IllegalStateException("The result is " + actual + " (expected: " + expected + ")");
    }
  }
}
