package io.actormesh.state.sql;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A queue that batches the requests of many actors to reduce the number of SQL statements. Requests
 * that arrive while the maximum number of statements is running are batched into the next
 * statement. Each actor has at most one request in flight, so the number of actors bounds the
 * queue. This class is thread-safe.
 */
public final class BatchQueue<R> {

  private record Request<R>(List<R> rows, CompletableFuture<Boolean> done) {}

  private final Function<List<R>, CompletionStage<?>> statement;
  private final int maxRows;

  /** The requests by entity type. The types take turns, so a backlog delays only its own type. */
  @GuardedBy("itself") private final Map<String, Queue<Request<R>>> queue = new LinkedHashMap<>();

  @GuardedBy("queue") private int permits;

  /**
   * Creates an empty queue.
   *
   * @param statement a function that processes either all of the given rows or none of them; it
   *     must not throw
   * @param maxStatements the maximum number of concurrent statements
   * @param maxRows the maximum number of rows in a statement, unless a single request has more
   */
  public BatchQueue(
      Function<List<R>, CompletionStage<?>> statement, int maxStatements, int maxRows) {
    this.statement = statement;
    this.permits = maxStatements;
    this.maxRows = maxRows;
  }

  /**
   * Enqueues the rows and returns a stage that completes when a statement has processed all of
   * them.
   */
  public CompletionStage<?> add(String persistenceId, List<R> rows) {
    String type = persistenceId.substring(0, Math.max(0, persistenceId.indexOf('|')));
    Request<R> request = new Request<>(rows, new CompletableFuture<>());
    synchronized (queue) {
      queue.computeIfAbsent(type, any -> new ArrayDeque<>()).add(request);
      if (permits == 0) {
        return request.done();
      }
      permits--;
    }
    runQueued();
    return request.done();
  }

  /**
   * Runs queued batches until the queue is empty. If a statement does not complete immediately,
   * this method returns and is called again when the statement completes. It uses a loop because
   * recursion would overflow the stack if many statements failed immediately.
   */
  private void runQueued() {
    for (List<Request<R>> batch = take(); !batch.isEmpty(); batch = take()) {
      CompletableFuture<?> running = run(batch);
      if (!running.isDone()) {
        var unused = running.whenComplete((done, failure) -> runQueued());
        return;
      }
    }
  }

  /**
   * Removes the next batch from the queue. If the queue is empty, releases the caller's permit to
   * run a statement.
   */
  private List<Request<R>> take() {
    List<Request<R>> batch = new ArrayList<>();
    synchronized (queue) {
      int rows = 0;
      while (!queue.isEmpty()) {
        String type = queue.keySet().iterator().next();
        Queue<Request<R>> requests = requireNonNull(queue.get(type));
        rows += requests.element().rows().size();
        if (rows > maxRows && !batch.isEmpty()) {
          break;
        }
        batch.add(requests.remove());
        queue.remove(type);
        if (!requests.isEmpty()) {
          queue.put(type, requests);
        }
      }
      if (batch.isEmpty()) {
        permits++;
      }
    }
    return batch;
  }

  private CompletableFuture<Void> run(List<Request<R>> batch) {
    List<R> rows = new ArrayList<>();
    batch.forEach(request -> rows.addAll(request.rows()));
    return statement
        .apply(rows)
        .toCompletableFuture()
        .thenAccept(done -> batch.forEach(request -> request.done().complete(true)))
        .exceptionallyCompose(wrapped -> handleFailure(batch, requireNonNull(wrapped.getCause())));
  }

  /**
   * Handles a failed batch. If the database rejected a row, the batch is split in half and each
   * half is retried, so that one invalid row does not fail the requests of other actors.
   */
  private CompletableFuture<Void> handleFailure(List<Request<R>> batch, Throwable failure) {
    if (batch.size() > 1 && SqlErrors.rejectsRow(failure)) {
      int half = batch.size() / 2;
      return run(batch.subList(0, half))
          .thenCompose(first -> run(batch.subList(half, batch.size())));
    }
    batch.forEach(request -> request.done().completeExceptionally(failure));
    return CompletableFuture.completedFuture(null);
  }
}
