package io.actormesh.state;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AnnouncementStore} on a dedicated connection, which is replaced after any failure. The
 * pools are closed until the node has joined, and busy entities must not delay a renewal.
 */
final class JdbcAnnouncements implements AnnouncementStore {

  private static final int TIMEOUT_MILLIS = 4_000;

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

  private final String url;
  private final StateSettings settings;
  private final Primaries primaries;
  private final Signals signals;
  private @Nullable Connection connection;

  /** The history at the start of the connection, or null if the database is not PostgreSQL. */
  private @Nullable DatabaseHistory history;

  /** Whether the last exchange has written this node's row, so that the next can just renew it. */
  private boolean renews;

  private boolean readsReminders;
  private boolean severalPrimaries;
  private long writes;
  private int paused;

  JdbcAnnouncements(String url, StateSettings settings, HistoryGate gate, Signals signals) {
    this.signals = signals;
    this.url = url;
    this.settings = settings;
    this.primaries = new Primaries(url, gate);
  }

  @Override
  public Reply exchange(@Nullable Announcement own, boolean reads) {
    boolean succeeded = false;
    try {
      Connection open = connection == null ? connect() : connection;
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
      Reply reply =
          new Reply(
              probe.instance(),
              own != null && probe.writable(),
              reads ? AnnouncementRows.read(open, probe.status()) : List.of());
      succeeded = true;
      return reply;
    } catch (SQLException e) {
      throw new StoreUnavailableException(
          "Failed to access the state database " + settings + ": " + SqlErrors.describe(e), e);
    } finally {
      if (!succeeded) {
        paused = SIGNALS_PAUSE;
        close();
      }
    }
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
    DatabaseHistory server = history;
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
    if (primaries.refusal(server).isPresent()) {
      return null;
    }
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
    DatabaseHistory server = history;
    if (server == null) {
      return portableProbe(open);
    }
    if (primaries.refusal(server).isPresent()) {
      throw new SQLException("The server is a former primary");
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
    boolean exists = Tables.exists(open, ReminderTable.NAME);
    if (database().isMySqlDialect()) {
      return probeMariaDb(open, exists, signals.emptyBatch());
    }
    long now = Jdbc.query(open, database().timeQuery(), row -> row.getLong(1)).get(0);
    return new Probe(new AnnouncementRows.Status(now, 0, exists, false), null, exists);
  }

  private Connection connect() throws SQLException {
    Properties credentials = Connections.credentials(url, settings);
    if (database() == Database.POSTGRESQL) {
      // A plan that was cached for an empty reminder table may use the wrong index for a signal.
      credentials.put("prepareThreshold", "0");
      // The driver waits for its cancel request, which must not prolong the network timeout.
      credentials.put("cancelSignalTimeout", "2");
    }
    Primaries.Session session =
        database() == Database.POSTGRESQL ? primaries.open(credentials) : null;
    Connection opened = session == null ? StateDriver.open(url, credentials) : session.connection();
    connection = opened;
    history = session == null ? null : session.history();
    opened.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
    severalPrimaries = database().isMySqlDialect() && MariaDbStatus.hasSeveralPrimaries(opened);
    return opened;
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
    return Database.of(url).orElseThrow(() -> new SQLException("The database is not supported"));
  }

  @Override
  public void close() {
    Connection open = connection;
    connection = null;
    renews = false;
    try {
      if (open != null) {
        open.close();
      }
    } catch (SQLException e) {
      // The server ends the session by its own timeouts.
    }
  }
}
