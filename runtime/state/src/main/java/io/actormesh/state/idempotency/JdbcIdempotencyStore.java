package io.actormesh.state.idempotency;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.state.connection.Connections;
import io.actormesh.state.connection.PostgresWarnings;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.idempotency.IdempotencyTable.NewEntry;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.sql.BatchedLookup;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.Signals;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.db.SlickExtension;
import org.apache.pekko.persistence.jdbc.db.SlickExtensionImpl;
import org.apache.pekko.util.ByteString;

/** An {@link IdempotencyStore} that uses the journal's connection pool. Thread-safe. */
public final class JdbcIdempotencyStore implements IdempotencyStore {

  private final Tables tables;
  private final Database database;
  private final Signals signals;
  private final IdempotencySql sql;
  private final ExtraRow.Statement write;
  private final ApplicationClock clock;
  private final IdempotencyWrites writes;
  private final PooledStatements statements;
  private final BatchedLookup<List<KeyId>, List<Found>> lookups;
  private final BatchedLookup<NewEntry, Boolean> inserts;
  private final BatchedLookup<KeyEntry, KeyEntry> updates;
  private volatile boolean ready;

  private JdbcIdempotencyStore(
      ActorSystem<?> system, Database database, Tables tables, Signals signals) {
    this.signals = signals;
    this.tables = tables;
    this.database = database;
    this.clock = ApplicationClock.of(system);
    this.sql = new IdempotencySql(database, clock);
    this.write = sql.write();
    this.writes = IdempotencyWrites.get(system.classicSystem());
    this.statements =
        new PooledStatements(
            ((SlickExtensionImpl) SlickExtension.get(system.classicSystem()))
                .database(system.settings().config().getConfig("jdbc-journal"))
                .database());
    IdempotencyTable table = new IdempotencyTable(sql, clock);
    this.lookups = batched(table::find);
    this.inserts = batched(table::insert);
    this.updates = batched(table::update);
  }

  /** Implements {@code JdbcStateStore.idempotencyKeys}. */
  public static IdempotencyStore open(
      ActorSystem<?> system, String url, StateSettings settings, Signals signals) {
    Database database = Database.of(url).orElseThrow();
    if (!IdempotencySql.supports(database)) {
      throw new IllegalStateException(
          "Deduplicated operations are not supported on the database "
              + settings
              + " (expected: PostgreSQL, MariaDB, MySQL or H2). Change actormesh.state.url, or remove"
              + " deduplicated(...) from the contract");
    }
    JdbcIdempotencyStore store =
        new JdbcIdempotencyStore(system, database, new Tables(url, settings), signals);
    PostgresWarnings.of(system.classicSystem())
        .require(PostgresWarnings.WRITE, IdempotencySql.TABLE);
    try (Connection connection = Connections.open(url, settings)) {
      store.ensureTable(connection);
    } catch (SQLException unreachable) {
      // The node's database check reports the outage, and the first operation creates the table.
    }
    return store;
  }

  private void ensureTable(Connection connection) throws SQLException {
    tables.create(
        connection, IdempotencySql.TABLE, IdempotencySql.schema(database), "idempotency-keys");
    ready = true;
  }

  private <K, V> BatchedLookup<K, V> batched(BatchedLookup.Query<K, V> query) {
    return new BatchedLookup<>(
        statements,
        (connection, keys) -> withTable(connection, checked -> query.run(checked, keys)));
  }

  private <T> T withTable(Connection connection, PooledStatements.Work<T> work)
      throws SQLException {
    if (!ready) {
      ensureTable(connection);
    }
    try {
      return work.execute(connection);
    } catch (SQLException e) {
      if (SqlErrors.isMissingTable(e)) {
        ready = false;
      }
      throw e;
    }
  }

  private CompletionStage<Integer> run(String statement, Object... parameters) {
    return statements.run(
        connection ->
            withTable(connection, checked -> Jdbc.update(checked, statement, parameters)));
  }

  @Override
  public boolean isReady() {
    return ready;
  }

  @Override
  public void attach(ActorRef actor, Supplier<CompletionStage<List<Write>>> source) {
    writes.attach(
        actor, () -> source.get().thenApply(all -> all.stream().map(this::toRow).toList()));
  }

  private ExtraRow toRow(Write key) {
    return new ExtraRow(
        write,
        IdempotencyTable.values(
            key.entry(), key.entry().id().digest().toArray(), key.retention(), clock),
        key.onOutcome());
  }

  @Override
  public void detach(ActorRef actor) {
    writes.detach(actor);
  }

  @Override
  public CompletionStage<List<Found>> find(List<KeyId> ids) {
    return lookups.get(ids.get(0).persistenceId(), ids);
  }

  @Override
  public CompletionStage<List<ByteString>> digests(String persistenceId, int limit) {
    return statements.run(
        connection ->
            withTable(
                connection,
                checked ->
                    Jdbc.query(
                        checked,
                        IdempotencySql.HASHES,
                        row ->
                            ByteString.fromArrayUnsafe(row.getBytes(1)).take(KeyEntry.HASH_BYTES),
                        persistenceId,
                        limit)));
  }

  @Override
  public CompletionStage<Boolean> insert(KeyEntry entry, Duration retention) {
    return inserts.get(entry.id().persistenceId(), new NewEntry(entry, retention));
  }

  @Override
  public CompletionStage<?> update(KeyEntry entry) {
    return updates.get(entry.id().persistenceId(), entry);
  }

  @Override
  public CompletionStage<Boolean> replace(long owner, KeyEntry next) {
    return run(
            IdempotencySql.REPLACE,
            next.owner(),
            KeyRows.reply(next),
            next.id().persistenceId(),
            next.id().digest().toArray(),
            owner)
        .thenApply(rows -> rows > 0);
  }

  @Override
  public CompletionStage<?> renew(KeyId id, Duration retention) {
    return run(
        sql.renew(),
        retention.toMillis() + clock.offsetMillis(),
        id.persistenceId(),
        id.digest().toArray(),
        KeyRows.longHash(id));
  }

  @Override
  public CompletionStage<?> delete(KeyEntry entry) {
    KeyId id = entry.id();
    return run(
        IdempotencySql.DELETE,
        id.persistenceId(),
        id.digest().toArray(),
        KeyRows.longHash(id),
        entry.owner());
  }

  @Override
  public CompletionStage<Integer> deleteExpired(int limit) {
    if (ready && signals.isEmpty(sql.expired())) {
      return CompletableFuture.completedFuture(0);
    }
    return run(sql.deleteExpired(), limit);
  }
}
