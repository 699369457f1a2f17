package io.actormesh.state.membership;

import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.state.connection.DedicatedConnection;
import io.actormesh.state.connection.PostgresHistory;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The {@link PolicyArchive} in the arbiter's table, with one row for each policy. */
public record PolicyCopies(DedicatedConnection database, Owner owner) implements PolicyArchive {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final String WRITE =
      """
      INSERT INTO actormesh_policy AS p (mesh, name, revision_order, content) VALUES (?, ?, ?, ?)
      ON CONFLICT (mesh, name) DO UPDATE
      SET revision_order = excluded.revision_order, content = excluded.content
      WHERE p.revision_order < excluded.revision_order
      """;

  String mesh() {
    return owner.mesh();
  }

  @Override
  public Map<String, Long> orders() {
    String sql = "SELECT name, revision_order, format FROM actormesh_policy WHERE mesh = ?";
    return database
        .run(connection -> Jdbc.query(connection, sql, PolicyCopies::readOrder, mesh()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static Map.Entry<String, Long> readOrder(ResultSet row) throws SQLException {
    ArbiterSchema.requireFormat(row, ArbiterSchema.POLICIES);
    return Map.entry(row.getString(1), row.getLong(2));
  }

  @Override
  public Optional<String> read(String name) {
    return read(mesh(), name);
  }

  /** Returns the JSON of a policy of any mesh. */
  Optional<String> read(String mesh, String name) {
    String sql = "SELECT content FROM actormesh_policy WHERE mesh = ? AND name = ?";
    return database.run(
        connection -> Jdbc.first(connection, sql, row -> row.getString(1), mesh, name));
  }

  /** Returns the JSON of all policies of a mesh, or none if the table is not readable. */
  static List<String> readAll(Connection connection, String mesh) throws SQLException {
    String readable = "SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')";
    String sql = "SELECT content FROM actormesh_policy WHERE mesh = ? AND format = ?";
    return Jdbc.exists(connection, readable, ArbiterSchema.POLICIES)
        ? Jdbc.strings(connection, sql, mesh, ArbiterSchema.FORMAT)
        : List.of();
  }

  @Override
  public List<String> inherited() {
    return database.run(
        connection ->
            PostgresHistory.canReadMarkers(connection)
                ? PolicyRows.readAll(connection, owner)
                : List.of());
  }

  @Override
  public void write(String name, long order, String json) {
    var unused =
        database.run(connection -> Jdbc.update(connection, WRITE, mesh(), name, order, json));
  }

  @Override
  public List<OtherMesh> otherMeshes() {
    return database.run(connection -> OtherMeshRows.find(connection, this));
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @Override
  public void onExchangeEnded() {}

  @Override
  public void close() {
    database.close();
  }
}
