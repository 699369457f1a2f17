package io.actormesh.state.journal;

import io.actormesh.state.journal.CheckedDurableStore.Row;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.RecentCommits;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.DatabaseBreaker;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.LazySql;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlTemplate;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.jdbc.state.JdbcDurableStateStoreProvider;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import scala.concurrent.Future;

/**
 * The persistence plugin that provides a {@link CheckedDurableStore} to Pekko's {@code
 * DurableStateBehavior}.
 */
public final class DurableStatePlugin implements DurableStateStoreProvider {

  /** The plugin ID, which is the path of the plugin's configuration section. */
  public static final String ID = "pekko.persistence.state.actormesh";

  private static final String SELECT =
      "SELECT {revision}, {stateSerId}, {stateSerManifest}, {statePayload} FROM {durable_state}"
          + " WHERE {persistenceId} = ?";

  private final ExtendedActorSystem system;
  private final PooledStatements statements;
  private final LazySql select;
  private final KeptFields keptFields;
  private final JdbcDurableStateStoreProvider<Object> jdbc;

  /** The writes of all actors. Pekko requests a new store for each actor. */
  private final UnresolvedStates unresolved;

  /** Creates the plugin. Pekko calls this constructor reflectively. */
  public DurableStatePlugin(ExtendedActorSystem system) {
    this.system = system;
    this.jdbc = new JdbcDurableStateStoreProvider<>(system);
    this.statements = new PooledStatements(jdbc.db());
    SqlTemplate tables =
        new SqlTemplate(
            system.settings().config().getConfig("jdbc-durable-state-store.tables"),
            List.of("durable_state"));
    this.select = new LazySql(tables, SELECT);
    this.keptFields = new KeptFields(jdbc.serialization());
    this.unresolved =
        new UnresolvedStates(
            statements,
            tables,
            jdbc.profile().getClass().getName().equals(Database.POSTGRESQL.profile()));
  }

  /** Returns the store that all behaviors use, including behaviors written with the Java DSL. */
  @Override
  public DurableStateStore<Object> scaladslDurableStateStore() {
    return new CheckedDurableStore(
        (DurableStateUpdateStore<Object>) jdbc.scaladslDurableStateStore(),
        new DatabaseBreaker(system.scheduler()),
        unresolved,
        this::findRow,
        jdbc.serialization(),
        keptFields,
        RecentCommits.of(system),
        system.dispatcher());
  }

  @Override
  public org.apache.pekko.persistence.state.javadsl.DurableStateStore<Object>
      javadslDurableStateStore() {
    return jdbc.javadslDurableStateStore();
  }

  private Future<Optional<Row>> findRow(String persistenceId) {
    return PooledStatements.asScala(
        statements.run(
            connection ->
                Jdbc.first(
                    connection,
                    select.on(connection),
                    row -> new Row(row.getLong(1), JournalRow.Value.from(row, 2)),
                    persistenceId)));
  }
}
