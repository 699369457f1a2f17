package io.actormesh.state;

import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.persistence.jdbc.state.JdbcDurableStateStoreProvider;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;

/**
 * The persistence plugin that provides a {@link CheckedDurableStore} to Pekko's {@code
 * DurableStateBehavior}.
 */
public final class DurableStatePlugin implements DurableStateStoreProvider {

  /** The plugin ID, which is the path of the plugin's configuration section. */
  static final String ID = "pekko.persistence.state.actormesh";

  private final ExtendedActorSystem system;
  private final JdbcDurableStateStoreProvider<Object> jdbc;

  /** The writes of all actors. Pekko requests a new store for each actor. */
  private final UnresolvedStates unresolved;

  /** Creates the plugin. Pekko calls this constructor reflectively. */
  public DurableStatePlugin(ExtendedActorSystem system) {
    this.system = system;
    this.jdbc = new JdbcDurableStateStoreProvider<>(system);
    this.unresolved =
        new UnresolvedStates(
            new PooledStatements(jdbc.db()),
            new SqlTemplate(
                system.settings().config().getConfig("jdbc-durable-state-store.tables"),
                List.of("durable_state")),
            jdbc.profile().getClass().getName().equals(Database.POSTGRESQL.profile()));
  }

  /** Returns the store that all behaviors use, including behaviors written with the Java DSL. */
  @Override
  public DurableStateStore<Object> scaladslDurableStateStore() {
    return new CheckedDurableStore(
        (DurableStateUpdateStore<Object>) jdbc.scaladslDurableStateStore(),
        new DatabaseBreaker(system.scheduler()),
        unresolved,
        this::findReadFailure,
        system.dispatcher());
  }

  @Override
  public org.apache.pekko.persistence.state.javadsl.DurableStateStore<Object>
      javadslDurableStateStore() {
    return jdbc.javadslDurableStateStore();
  }

  private CompletionStage<Throwable> findReadFailure(String persistenceId) {
    return CompletableFuture.supplyAsync(
        () -> reproduceReadFailure(persistenceId),
        system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
  }

  /**
   * Reads the state again to obtain the deserialization exception, which the JDBC plugin discards.
   */
  private Throwable reproduceReadFailure(String persistenceId) {
    String query =
        "SELECT state_serial_id, state_serial_manifest, state_payload FROM "
            + jdbc.durableStateConfig().schemaAndTableName()
            + " WHERE persistence_id = ?";
    try (Connection connection = jdbc.db().source().createConnection()) {
      Jdbc.first(connection, query, row -> JournalRow.Value.from(row, 1), persistenceId)
          .ifPresent(state -> state.read(jdbc.serialization()));
      return new IllegalStateException(
          "The state of " + persistenceId + " was modified while it was being read");
    } catch (Exception e) {
      return e;
    }
  }
}
