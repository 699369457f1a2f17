package io.actormesh.state;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.sql.Connection;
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
        close();
      }
    }
  }

  /**
   * Probes PostgreSQL, renews the existing row and evaluates the signals in one statement. Returns
   * null if the row has not been renewed, so that separate statements find the cause.
   */
  private @Nullable Probe renew(Connection open, Announcement own) throws SQLException {
    DatabaseHistory server = history;
    if (server == null || primaries.refusal(server).isPresent()) {
      return null;
    }
    Signals.Batch batch = readsReminders ? signals.batch() : null;
    String sql =
        ("WITH status AS (" + POSTGRESQL_STATUS + "), renewed AS (")
            + AnnouncementRows.renewal(own.arbiter())
            + " AND writes AND process = ? RETURNING 1)"
            + (" SELECT status.*" + (batch == null ? "" : ", " + batch.column() + " AS signals"))
            + " FROM status, renewed";
    try {
      return Jdbc.first(
              open,
              sql,
              row -> {
                if (batch != null) {
                  batch.complete(row, "signals");
                }
                return toProbe(row, server, false);
              },
              own.arbiter(),
              AnnouncementFormat.format(own),
              AnnouncementRows.key(own),
              server.process())
          .orElse(null);
    } catch (SQLException e) {
      // Class 42 means a missing table or privilege.
      if (SqlErrors.isReadOnly(e) || String.valueOf(e.getSQLState()).startsWith("42")) {
        return null;
      }
      throw e;
    }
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
    long now = Jdbc.query(open, database().timeQuery(), row -> row.getLong(1)).get(0);
    boolean exists = Tables.exists(open, ReminderTable.NAME);
    AnnouncementRows.Status status = new AnnouncementRows.Status(now, 0, exists, false);
    if (!database().isMySqlDialect()) {
      return new Probe(status, null, exists);
    }
    MariaDbStatus server = MariaDbStatus.read(open, severalPrimaries);
    return new Probe(status, server.instance(), exists && !server.readOnly());
  }

  private Connection connect() throws SQLException {
    Properties credentials = Connections.credentials(url, settings);
    if (database() == Database.POSTGRESQL) {
      // A plan that was cached for an empty reminder table may use the wrong index for a signal.
      credentials.put("prepareThreshold", "0");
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
