package io.actormesh.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Stores the rows of many actors with few statements: those that come while all statements are
 * running go into the next one together. Each actor has one write at a time, so their number bounds
 * the queue. Thread-safe.
 */
final class BatchQueue<R> {

  private record Write<R>(List<R> rows, CompletableFuture<Boolean> stored) {}

  private final Function<List<R>, CompletionStage<?>> store;
  private final int mostRows;
  private final Queue<Write<R>> waiting = new ArrayDeque<>();
  private int free;

  /**
   * An empty queue.
   *
   * @param store stores all of the rows or none; does not throw
   * @param statements how many may run at a time
   * @param mostRows in one statement, unless a single write has more
   */
  BatchQueue(Function<List<R>, CompletionStage<?>> store, int statements, int mostRows) {
    this.store = store;
    this.free = statements;
    this.mostRows = mostRows;
  }

  /** Completes when all of the rows are stored. */
  CompletionStage<?> add(List<R> rows) {
    Write<R> write = new Write<>(rows, new CompletableFuture<>());
    synchronized (waiting) {
      waiting.add(write);
      if (free == 0) {
        return write.stored();
      }
      free--;
    }
    storeWaiting();
    return write.stored();
  }

  /** A loop, as statements that fail at once would otherwise fill the stack. */
  private void storeWaiting() {
    for (List<Write<R>> batch = take(); !batch.isEmpty(); batch = take()) {
      CompletableFuture<?> over = store(batch);
      if (!over.isDone()) {
        var unused = over.whenComplete((done, failure) -> storeWaiting());
        return;
      }
    }
  }

  /** Gives the right to run a statement back if none waits. */
  private List<Write<R>> take() {
    List<Write<R>> batch = new ArrayList<>();
    synchronized (waiting) {
      int rows = 0;
      for (Write<R> next = waiting.peek(); next != null; next = waiting.peek()) {
        rows += next.rows().size();
        if (rows > mostRows && !batch.isEmpty()) {
          break;
        }
        batch.add(waiting.remove());
      }
      if (batch.isEmpty()) {
        free++;
      }
    }
    return batch;
  }

  private CompletableFuture<Void> store(List<Write<R>> batch) {
    List<R> rows = new ArrayList<>();
    batch.forEach(write -> rows.addAll(write.rows()));
    return store
        .apply(rows)
        .toCompletableFuture()
        .thenAccept(done -> batch.forEach(write -> write.stored().complete(true)))
        .exceptionallyCompose(wrapped -> failed(batch, requireNonNull(wrapped.getCause())));
  }

  /** A row that the database refuses must not fail the writes of other actors: it is looked for. */
  private CompletableFuture<Void> failed(List<Write<R>> batch, Throwable failure) {
    if (batch.size() > 1 && refusesRow(failure)) {
      int half = batch.size() / 2;
      return store(batch.subList(0, half))
          .thenCompose(first -> store(batch.subList(half, batch.size())));
    }
    batch.forEach(write -> write.stored().completeExceptionally(failure));
    return CompletableFuture.completedFuture(null);
  }

  /** By SQL's classes of errors, 22 for a value and 23 for a constraint; nothing was stored. */
  private static boolean refusesRow(Throwable failure) {
    String state = failure instanceof SQLException sql ? sql.getSQLState() : null;
    return state != null && (state.startsWith("22") || state.startsWith("23"));
  }
}
