package io.actormesh.state.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A lookup that batches keys to reduce the number of queries. A lookup runs immediately if fewer
 * than two queries are in flight; otherwise it is batched into the next query with the other
 * waiting lookups. This class is thread-safe.
 */
public final class BatchedLookup<K, V> {

  /** A query for several keys. */
  public interface Query<K, V> {
    /** Returns one value for each key, in the order of the keys. */
    List<V> run(Connection connection, List<K> keys) throws SQLException;
  }

  /**
   * The maximum number of concurrent queries. Allowing two prevents one slow query for a large
   * value from delaying all other lookups.
   */
  private static final int MAX_CONCURRENT_QUERIES = 2;

  /**
   * The maximum number of keys per query. Larger batches save little, and a batch of large values
   * could exceed the statement timeout.
   */
  private static final int MAX_KEYS_PER_QUERY = 16;

  private record Lookup<K, V>(K key, CompletableFuture<V> value) {}

  private final BatchQueue<Lookup<K, V>> queue;

  public BatchedLookup(PooledStatements statements, Query<K, V> query) {
    this(statements, query, MAX_KEYS_PER_QUERY);
  }

  public BatchedLookup(PooledStatements statements, Query<K, V> query, int maxKeys) {
    queue =
        new BatchQueue<>(
            batch ->
                statements
                    .run(
                        connection ->
                            query.run(connection, batch.stream().map(Lookup::key).toList()))
                    .thenAccept(values -> complete(batch, values)),
            MAX_CONCURRENT_QUERIES,
            maxKeys);
  }

  private void complete(List<Lookup<K, V>> batch, List<V> values) {
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).value().complete(values.get(i));
    }
  }

  /** Returns the value of a key, as read by a query that starts after this method is called. */
  public CompletableFuture<V> get(String persistenceId, K key) {
    Lookup<K, V> lookup = new Lookup<>(key, new CompletableFuture<>());
    return queue
        .add(persistenceId, List.of(lookup))
        .thenCompose(done -> lookup.value())
        .toCompletableFuture();
  }
}
