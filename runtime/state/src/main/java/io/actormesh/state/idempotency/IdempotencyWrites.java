package io.actormesh.state.idempotency;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Adds the idempotency keys of an entity's calls to its writes. The journal and the store share the
 * instance of their actor system. This class is thread-safe.
 */
public final class IdempotencyWrites implements Extension {

  private static final AbstractExtensionId<IdempotencyWrites> ID =
      new AbstractExtensionId<>() {
        @Override
        public IdempotencyWrites createExtension(ExtendedActorSystem system) {
          return new IdempotencyWrites(ApplicationClock.of(system));
        }
      };

  /** The actors that have unanswered deduplicated calls. */
  private final Map<ActorRef, Supplier<CompletionStage<List<ExtraRow>>>> sources =
      new ConcurrentHashMap<>();

  private final ApplicationClock clock;

  private IdempotencyWrites(ApplicationClock clock) {
    this.clock = clock;
  }

  public static IdempotencyWrites get(ActorSystem system) {
    return ID.get(system);
  }

  void attach(ActorRef actor, Supplier<CompletionStage<List<ExtraRow>>> source) {
    sources.put(actor, source);
  }

  void detach(ActorRef actor) {
    sources.remove(actor);
  }

  /** Returns the rows to commit with a write. Runs on any thread, and must not block. */
  public CompletionStage<List<ExtraRow>> extraRows(ActorRef actor) {
    Supplier<CompletionStage<List<ExtraRow>>> source =
        sources.isEmpty() ? null : sources.get(actor);
    return source == null ? CompletableFuture.completedFuture(List.of()) : source.get();
  }

  /** Returns the last key of an erasure's step, or null if one step covers all remaining keys. */
  public byte @Nullable [] endOfStep(
      Connection transaction, Database database, String persistenceId, byte[] after)
      throws SQLException {
    return Tables.existsInTransaction(transaction, IdempotencySql.TABLE)
        ? (byte[]) keysOf(persistenceId).boundAfter(transaction, database, after).orElse(null)
        : null;
  }

  /** Deletes an entity's keys whose outcome is unknown, in steps, and returns their number. */
  public static int releasePossiblyApplied(
      Connection connection, Database database, String persistenceId) throws SQLException {
    if (!Tables.exists(connection, IdempotencySql.TABLE)) {
      return 0;
    }
    String rest = IdempotencySql.RELEASE_POSSIBLY_APPLIED + " AND key_hash > ?";
    int deleted = 0;
    for (Object after = new byte[0]; ; ) {
      Optional<Object> last = keysOf(persistenceId).boundAfter(connection, database, after);
      if (last.isEmpty()) {
        return deleted + Jdbc.update(connection, rest, persistenceId, after);
      }
      deleted +=
          Jdbc.update(connection, rest + " AND key_hash <= ?", persistenceId, after, last.get());
      after = last.get();
    }
  }

  private static RowRange keysOf(String persistenceId) {
    return new RowRange(
        IdempotencySql.TABLE, List.of("persistence_id"), List.of(persistenceId), "key_hash");
  }

  /**
   * Erases a range of an entity's keys, and returns the number of deleted rows.
   *
   * @param last the last key, or null for all keys that follow {@code after}
   */
  public int erase(
      Connection transaction,
      Database database,
      String persistenceId,
      byte[] after,
      byte @Nullable [] last)
      throws SQLException {
    if (!Tables.existsInTransaction(transaction, IdempotencySql.TABLE)) {
      return 0;
    }
    IdempotencySql sql = new IdempotencySql(database, clock);
    String range = " AND key_hash > ?" + (last == null ? "" : " AND key_hash <= ?");
    List<Object> values = new ArrayList<>(List.of(persistenceId, after));
    if (last != null) {
      values.add(last);
    }
    int deleted = Jdbc.update(transaction, sql.erase() + range, values.toArray());
    values.add(0, new byte[0]);
    Jdbc.update(transaction, sql.eraseReplies() + range, values.toArray());
    return deleted;
  }
}
