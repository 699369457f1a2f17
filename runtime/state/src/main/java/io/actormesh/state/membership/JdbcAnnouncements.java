package io.actormesh.state.membership;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.connection.DedicatedConnection;
import io.actormesh.state.connection.MariaDbStatus;
import io.actormesh.state.connection.PostgresHistory;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.Signals;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AnnouncementStore} on a {@link DedicatedConnection}. The pools are closed until the
 * node has joined, and busy entities must not delay a renewal.
 */
public final class JdbcAnnouncements implements AnnouncementStore {

  private static final Map<String, String> POSTGRESQL_PROPERTIES =
      Map.of(
          // A plan that was cached for an empty reminder table may use the wrong index for a
          // signal.
          "prepareThreshold", "0",
          // The driver waits for its cancel request, which must not prolong the network timeout.
          "cancelSignalTimeout", "2");

  /**
   * The time after which the server cancels a renewal with signals, which a lock on the reminder
   * table can delay. A new connection would wait for that lock too.
   */
  private static final int SIGNALS_TIMEOUT_SECONDS = 1;

  private static final String QUERY_CANCELED = "57014";

  /** The number of renewals without signals after a failure. */
  private static final int SIGNALS_PAUSE = 10;

  /** The number of writes between deletions, which is about an hour. */
  private static final int CLEAN_UP_EVERY = 3_600;

  /** The schema is that of the tables, because users can have different search paths. */
  private static final String POSTGRESQL_STATUS =
      """
      SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now,
        floor(extract(epoch FROM pg_postmaster_start_time()) * 1000)::bigint AS started,
        @process AS process,
        (SELECT oid FROM pg_database WHERE datname = current_database()) || '/' || coalesce(
          (SELECT relnamespace FROM pg_class WHERE oid = coalesce(reminders, members)),
          (SELECT oid FROM pg_namespace WHERE nspname = current_schema()), 0) AS schema_id,
        has_table_privilege(reminders, 'SELECT') AS reads_reminders,
        has_table_privilege(members, 'SELECT') AS reads_members,
        current_setting('transaction_read_only') = 'off' AND (
          SELECT bool_and(has_table_privilege(CASE WHEN ? THEN members ELSE reminders END, privilege))
          FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege) AS writes
      FROM to_regclass('actormesh_reminder') AS reminders, to_regclass('actormesh_member') AS members
      """
          .replace("@process", PostgresHistory.PROCESS);

  private static final String ACTIVE_SUBSCRIPTION =
      """
      SELECT 1 FROM pg_subscription_rel r JOIN pg_stat_subscription s ON s.subid = r.srsubid
        WHERE r.srrelid IN (to_regclass('actormesh_reminder'), to_regclass('actormesh_member'))
          AND s.received_lsn IS NOT NULL
      """;

  private record Probe(
      AnnouncementRows.Status status, @Nullable DatabaseInstance instance, boolean writable) {}

  private final DedicatedConnection connection;
  private final Signals signals;

  /** Whether the last exchange has written this node's row, so that the next can just renew it. */
  private boolean renews;

  private boolean readsReminders;
  private boolean severalPrimaries;
  private long writes;
  private int paused;

  public JdbcAnnouncements(String url, StateSettings settings, HistoryGate gate, Signals signals) {
    this.signals = signals;
    this.connection =
        new DedicatedConnection(
            "state database",
            url,
            settings,
            gate,
            POSTGRESQL_PROPERTIES,
            (opened, history) -> onConnected(opened));
  }

  private void onConnected(Connection opened) throws SQLException {
    renews = false;
    severalPrimaries = database().isMySqlDialect() && MariaDbStatus.hasSeveralPrimaries(opened);
  }

  @Override
  public Reply exchange(@Nullable Announcement own, boolean reads) {
    try {
      return connection.run(open -> exchange(open, own, reads));
    } catch (RuntimeException | LinkageError e) {
      paused = SIGNALS_PAUSE;
      throw e;
    }
  }

  private Reply exchange(Connection open, @Nullable Announcement own, boolean reads)
      throws SQLException {
    Probe probe = renews && own != null && !reads ? renew(open, own) : null;
    if (probe == null) {
      probe = probe(open, own != null && own.arbiter(), reads);
      if (own != null && probe.writable()) {
        AnnouncementRows.write(open, own, probe.status().now());
      }
    }
    renews = own != null && probe.writable();
    readsReminders = probe.status().reminders();
    if (own != null && renews && writes++ % CLEAN_UP_EVERY == 0) {
      AnnouncementRows.cleanUp(open, own.arbiter(), probe.status().now());
    }
    return new Reply(
        probe.instance(), renews, reads ? AnnouncementRows.read(open, probe.status()) : List.of());
  }

  /**
   * Probes the server, renews the row and evaluates the signals with the fewest statements. Returns
   * null if the row has not been renewed, so that separate statements find the cause.
   */
  private @Nullable Probe renew(Connection open, Announcement own) throws SQLException {
    if (!database().hasSignals()) {
      return null;
    }
    Signals.Batch batch = readsReminders && paused == 0 ? signals.batch() : signals.emptyBatch();
    paused = Math.max(0, paused - 1);
    DatabaseHistory server = connection.history();
    try {
      return server == null
          ? renewOnMariaDb(open, own, batch)
          : renewOnPostgres(open, server, own, batch);
    } catch (SQLException e) {
      String state = String.valueOf(e.getSQLState());
      // Class 42 means a missing table or privilege.
      if (SqlErrors.isReadOnly(e) || state.startsWith("42") || state.equals(QUERY_CANCELED)) {
        paused = SIGNALS_PAUSE;
        return null;
      }
      throw e;
    }
  }

  private @Nullable Probe renewOnPostgres(
      Connection open, DatabaseHistory server, Announcement own, Signals.Batch batch)
      throws SQLException {
    String sql =
        ("WITH status AS (" + POSTGRESQL_STATUS + "), renewed AS (")
            + AnnouncementRows.renewal(own.arbiter())
            + " AND writes AND process = ? RETURNING 1)"
            + (" SELECT status.*" + batch.columns("signal_") + " FROM status, renewed");
    try (PreparedStatement statement = open.prepareStatement(sql)) {
      // Without an arbiter, the row itself is in the reminder table.
      statement.setQueryTimeout(own.arbiter() && !batch.isEmpty() ? SIGNALS_TIMEOUT_SECONDS : 0);
      List<Probe> probes =
          Jdbc.rows(
              statement,
              row -> {
                batch.complete(row, "signal_");
                return toProbe(row, server, false);
              },
              own.arbiter(),
              AnnouncementFormat.format(own),
              AnnouncementRows.key(own),
              server.process());
      return probes.isEmpty() ? null : probes.get(0);
    }
  }

  private @Nullable Probe renewOnMariaDb(Connection open, Announcement own, Signals.Batch batch)
      throws SQLException {
    Probe probe = probeMariaDb(open, true, batch);
    if (!probe.writable()) {
      return null;
    }
    AnnouncementRows.write(open, own, probe.status().now());
    return probe;
  }

  private Probe probeMariaDb(Connection open, boolean hasTable, Signals.Batch batch)
      throws SQLException {
    String columns = ", (" + database().timeQuery() + ") AS now" + batch.columns("signal_");
    return Jdbc.query(
            open,
            MariaDbStatus.query(columns),
            row -> {
              batch.complete(row, "signal_");
              MariaDbStatus server = MariaDbStatus.of(row, severalPrimaries);
              return new Probe(
                  new AnnouncementRows.Status(row.getLong("now"), 0, hasTable, false),
                  server.instance(),
                  hasTable && !server.readOnly());
            })
        .get(0);
  }

  private Probe probe(Connection open, boolean arbiter, boolean beforeJoin) throws SQLException {
    DatabaseHistory server = connection.history();
    if (server == null) {
      return portableProbe(open);
    }
    boolean subscriber = beforeJoin && isSubscriber(open);
    return Jdbc.query(open, POSTGRESQL_STATUS, row -> toProbe(row, server, subscriber), arbiter)
        .get(0);
  }

  private static Probe toProbe(ResultSet row, DatabaseHistory server, boolean subscriber)
      throws SQLException {
    // A pooler can send a statement to another server.
    if (!row.getString("process").equals(server.process())) {
      throw new SQLException("The server has restarted or failed over");
    }
    return new Probe(
        new AnnouncementRows.Status(
            row.getLong("now"),
            row.getLong("started"),
            row.getBoolean("reads_reminders"),
            row.getBoolean("reads_members")),
        new DatabaseInstance(
            server.process(),
            row.getString("schema_id"),
            server.system(),
            server.timeline(),
            subscriber),
        row.getBoolean("writes"));
  }

  private Probe portableProbe(Connection open) throws SQLException {
    boolean exists = Tables.exists(open, Schema.REMINDERS);
    if (database().isMySqlDialect()) {
      return probeMariaDb(open, exists, signals.emptyBatch());
    }
    long now = Jdbc.query(open, database().timeQuery(), row -> row.getLong(1)).get(0);
    return new Probe(new AnnouncementRows.Status(now, 0, exists, false), null, exists);
  }

  private static boolean isSubscriber(Connection open) throws SQLException {
    try {
      return Jdbc.exists(open, ACTIVE_SUBSCRIPTION);
    } catch (SQLException e) {
      // A hosted server can hide these catalogs, which raises an error of class 42.
      if (String.valueOf(e.getSQLState()).startsWith("42")) {
        return false;
      }
      throw e;
    }
  }

  private Database database() throws SQLException {
    return connection.database();
  }

  @Override
  public String releaseStatement(boolean arbiter) {
    return AnnouncementRows.deletion(arbiter);
  }

  @Override
  public void close() {
    connection.disconnect();
  }
}
