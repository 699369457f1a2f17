package io.actormesh.state;

import io.actormesh.runtime.state.IdempotencyStore.Write;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * Adds the idempotency keys of an entity's calls to its writes. The journal and the store share the
 * instance of their actor system. This class is thread-safe.
 */
final class IdempotencyWrites implements WriteExtension, Extension {

  private static final AbstractExtensionId<IdempotencyWrites> ID =
      new AbstractExtensionId<>() {
        @Override
        public IdempotencyWrites createExtension(ExtendedActorSystem system) {
          return new IdempotencyWrites();
        }
      };

  /** The actors that have unanswered deduplicated calls. */
  private final Map<ActorRef, Supplier<List<Write>>> sources = new ConcurrentHashMap<>();

  private IdempotencyWrites() {}

  static IdempotencyWrites get(ActorSystem system) {
    return ID.get(system);
  }

  void attach(ActorRef actor, Supplier<List<Write>> source) {
    sources.put(actor, source);
  }

  void detach(ActorRef actor) {
    sources.remove(actor);
  }

  @Override
  public List<ExtraRow> extraRows(ActorRef actor) {
    Supplier<List<Write>> source = sources.isEmpty() ? null : sources.get(actor);
    return source == null
        ? List.of()
        : source.get().stream().map(IdempotencyWrites::toRow).toList();
  }

  private static ExtraRow toRow(Write write) {
    return new ExtraRow(
        IdempotencySql.WRITE,
        IdempotencyTable.values(write.entry(), write.retention()),
        write.onOutcome());
  }

  @Override
  public int erase(Connection transaction, String persistenceId) throws SQLException {
    return Tables.existsInTransaction(transaction, IdempotencySql.TABLE)
        ? Jdbc.update(transaction, IdempotencySql.ERASE, persistenceId)
        : 0;
  }
}
