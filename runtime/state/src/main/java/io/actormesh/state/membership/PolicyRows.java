package io.actormesh.state.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.connection.DedicatedConnection;
import io.actormesh.state.connection.RevocableConnections;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@link PolicyArchive} of a mesh without an arbiter, on any database. Each policy is a row of
 * the reminder table under a reserved service name, so it needs no table of its own. A database
 * connection is open only while the node exchanges policies with the archive.
 */
public final class PolicyRows implements PolicyArchive {

  /** The condition that selects the policies of all meshes. */
  static final String ALL = " WHERE service = '$policy'";

  private static final String OF_MESH = ALL + " AND name = ?";
  private static final String OF_POLICY = OF_MESH + " AND actor_key = ?";
  private static final String TYPE = "1/policy";

  /** The suffix of the name under which a mesh on loopback stores its policies. */
  static final String LOOPBACK = "@loopback";

  /** Each exchange opens a connection, and a periodic one only repairs a restored database. */
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private final DedicatedConnection database;
  private final Tables tables;
  private final Owner owner;
  private final String mesh;

  public PolicyRows(
      String url,
      StateSettings settings,
      HistoryGate gate,
      RevocableConnections connections,
      Owner owner) {
    this.database =
        new DedicatedConnection(
                "state database", url, settings, gate, Map.of(), (connection, history) -> {})
            .revokedWith(connections);
    this.tables = new Tables(url, settings);
    this.owner = owner;
    this.mesh = nameOf(owner);
  }

  /**
   * Returns the name in the rows of a mesh. No check refuses a stateless node on a laptop that has
   * the URL and the name of production, so a mesh on loopback has separate rows.
   */
  private static String nameOf(Owner owner) {
    return owner.secured() ? owner.mesh() : owner.mesh() + LOOPBACK;
  }

  @Override
  public Map<String, Long> orders() {
    String sql = "SELECT actor_key, due, message_type FROM " + Schema.REMINDERS + OF_MESH;
    return database.run(
        connection ->
            Tables.exists(connection, Schema.REMINDERS)
                ? Jdbc.query(connection, sql, PolicyRows::readOrder, mesh).stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))
                : Map.of());
  }

  private static Map.Entry<String, Long> readOrder(ResultSet row) throws SQLException {
    if (!row.getString(3).equals(TYPE)) {
      throw new SQLException(
          ("The policy " + row.getString(1) + " has the format " + row.getString(3))
              + (" (expected: " + TYPE + "). Upgrade this node"));
    }
    return Map.entry(row.getString(1), row.getLong(2));
  }

  @Override
  public Optional<String> read(String name) {
    return read(mesh, name);
  }

  /** Returns the JSON of a policy of any mesh. */
  Optional<String> read(String otherMesh, String name) {
    String sql = "SELECT message FROM " + Schema.REMINDERS + OF_POLICY;
    return database.run(
        connection -> Jdbc.first(connection, sql, PolicyRows::json, otherMesh, name));
  }

  /** Returns the JSON of all policies of a mesh. The table must exist. */
  static List<String> readAll(Connection connection, Owner owner) throws SQLException {
    String sql = "SELECT message FROM " + Schema.REMINDERS + OF_MESH + " AND message_type = ?";
    return Jdbc.query(connection, sql, PolicyRows::json, nameOf(owner), TYPE);
  }

  private static String json(ResultSet row) throws SQLException {
    return new String(row.getBytes(1), UTF_8);
  }

  @Override
  public List<String> inherited() {
    return database.run(
        connection ->
            database.database() == Database.POSTGRESQL
                ? PolicyCopies.readAll(connection, owner.mesh())
                : List.of());
  }

  @Override
  public void write(String name, long order, String json) {
    byte[] content = json.getBytes(UTF_8);
    var unused =
        database.run(
            connection -> {
              // A mesh without persistent services has not needed the tables before.
              if (!Tables.exists(connection, Schema.REMINDERS)) {
                tables.ensure(connection);
              }
              insertIfAbsent(connection, name, order, content);
              String update =
                  ("UPDATE " + Schema.REMINDERS + " SET due = ?, message = ?")
                      + (OF_POLICY + " AND due < ?");
              return Jdbc.update(connection, update, order, content, mesh, name, order);
            });
  }

  private void insertIfAbsent(Connection connection, String name, long order, byte[] content)
      throws SQLException {
    if (Jdbc.exists(connection, "SELECT 1 FROM " + Schema.REMINDERS + OF_POLICY, mesh, name)) {
      return;
    }
    String insert =
        ("INSERT INTO " + Schema.REMINDERS)
            + " (service, name, actor_key, due, message_type, message, every, next_try, failures)"
            + (" VALUES ('$policy', ?, ?, ?, ?, ?, 0, " + Long.MAX_VALUE + ", 0)")
            + (database.database() == Database.POSTGRESQL ? " ON CONFLICT DO NOTHING" : "");
    try {
      Jdbc.update(connection, insert, mesh, name, order, TYPE, content);
    } catch (SQLException e) {
      // Every node stores a change, so another one may have inserted the row.
      if (!SqlErrors.violatesConstraint(e)) {
        throw e;
      }
    }
  }

  @Override
  public List<OtherMesh> otherMeshes() {
    return database.run(
        connection -> OtherPolicyRows.find(connection, database.database(), this, mesh));
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @Override
  public void onExchangeEnded() {
    database.disconnect();
  }

  @Override
  public void close() {
    database.close();
  }
}
