package io.actormesh.state.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchQueueTest {

  private static final int MAX_ROWS = 4;
  private final SQLException duplicateKey = new SQLException("duplicate key", "23505");
  private final SQLException connectionLost = new SQLException("connection lost", "08006");

  private final List<List<String>> statements = new ArrayList<>();

  /** The result of the first statement. Later writes are queued until a test completes it. */
  private final CompletableFuture<Boolean> firstResult = new CompletableFuture<>();

  private BatchQueue<String> queueBehindPendingStatement(
      Function<List<String>, CompletionStage<?>> laterStatements) {
    BatchQueue<String> queue =
        new BatchQueue<>(
            rows -> {
              statements.add(rows);
              return statements.size() == 1 ? firstResult : laterStatements.apply(rows);
            },
            1,
            MAX_ROWS);
    queue.add("Cart|1", List.of("first"));
    return queue;
  }

  private static CompletableFuture<?> add(BatchQueue<String> queue, String... rows) {
    return queue.add("Cart|1", List.of(rows)).toCompletableFuture();
  }

  private static CompletableFuture<?> succeeded() {
    return CompletableFuture.completedFuture(true);
  }

  @Test
  void queuedWritesAreBatchedWithoutBeingSplit() {
    BatchQueue<String> queue = queueBehindPendingStatement(rows -> succeeded());
    List<CompletableFuture<?>> writes =
        List.of(
            add(queue, "a"),
            add(queue, "b1", "b2"),
            add(queue, "c1", "c2"),
            add(queue, "d1", "d2", "d3", "d4", "d5"));
    assertThat(writes).noneMatch(CompletableFuture::isDone);

    firstResult.complete(true);

    assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
    assertThat(statements)
        .containsExactly(
            List.of("first"),
            List.of("a", "b1", "b2"),
            List.of("c1", "c2"),
            List.of("d1", "d2", "d3", "d4", "d5"));
    assertThat(add(queue, "later")).isCompleted();
  }

  @Test
  void concurrentStatementsAreLimited() {
    BatchQueue<String> queue =
        new BatchQueue<>(
            rows -> {
              statements.add(rows);
              return firstResult;
            },
            2,
            MAX_ROWS);

    List.of("a", "b", "c").forEach(row -> queue.add("Cart|1", List.of(row)));

    assertThat(statements).containsExactly(List.of("a"), List.of("b"));
  }

  @Test
  void rejectedRowFailsOnlyItsOwnWrite() {
    BatchQueue<String> queue =
        queueBehindPendingStatement(
            rows ->
                rows.contains("stale")
                    ? CompletableFuture.failedFuture(duplicateKey)
                    : succeeded());
    CompletableFuture<?> before = add(queue, "a");
    CompletableFuture<?> rejected = add(queue, "b", "stale");
    CompletableFuture<?> after = add(queue, "c");

    firstResult.complete(true);

    assertThat(before).isCompleted();
    assertThat(after).isCompleted();
    assertThat(rejected.handle((done, failure) -> failure).join()).isSameAs(duplicateKey);
  }

  @Test
  void rowsThatMayHaveBeenStoredAreNotRetried() {
    BatchQueue<String> queue =
        queueBehindPendingStatement(rows -> CompletableFuture.failedFuture(connectionLost));
    List<CompletableFuture<?>> writes = List.of(add(queue, "a"), add(queue, "b"));

    firstResult.complete(true);

    assertThat(writes).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(statements).containsExactly(List.of("first"), List.of("a", "b"));
  }

  @Test
  void longQueueIsDrainedWhenEveryStatementFailsImmediately() {
    BatchQueue<String> queue =
        queueBehindPendingStatement(rows -> CompletableFuture.failedFuture(connectionLost));
    List<CompletableFuture<?>> writes =
        IntStream.range(0, 100_000).<CompletableFuture<?>>mapToObj(i -> add(queue, "a")).toList();

    firstResult.completeExceptionally(connectionLost);

    assertThat(writes).allMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  void backlogOfOneEntityTypeDoesNotDelayAnother() {
    BatchQueue<String> queue = queueBehindPendingStatement(rows -> succeeded());
    IntStream.range(0, 100).forEach(i -> queue.add("Cart|" + i, List.of("cart")));
    queue.add("Order|1", List.of("order"));

    firstResult.complete(true);

    assertThat(statements.get(1)).containsExactly("cart", "order", "cart", "cart");
  }
}
