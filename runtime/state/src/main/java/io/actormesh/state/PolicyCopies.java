package io.actormesh.state;

import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.runtime.controller.PolicyArchive;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The {@link PolicyArchive} on PostgreSQL, with one row for each policy. */
record PolicyCopies(DedicatedConnection database, String mesh) implements PolicyArchive {

  private static final String WRITE =
      """
      INSERT INTO actormesh_policy AS p (mesh, name, revision_order, content) VALUES (?, ?, ?, ?)
      ON CONFLICT (mesh, name) DO UPDATE
      SET revision_order = excluded.revision_order, content = excluded.content
      WHERE p.revision_order < excluded.revision_order
      """;

  @Override
  public Map<String, Long> orders() {
    String sql = "SELECT name, revision_order, format FROM actormesh_policy WHERE mesh = ?";
    return database
        .run(connection -> Jdbc.query(connection, sql, PolicyCopies::readOrder, mesh))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static Map.Entry<String, Long> readOrder(ResultSet row) throws SQLException {
    ArbiterSchema.requireFormat(row, ArbiterSchema.POLICIES);
    return Map.entry(row.getString(1), row.getLong(2));
  }

  @Override
  public Optional<String> read(String name) {
    String sql = "SELECT content FROM actormesh_policy WHERE mesh = ? AND name = ?";
    return database.run(
        connection -> Jdbc.first(connection, sql, row -> row.getString(1), mesh, name));
  }

  @Override
  public void write(String name, long order, String json) {
    var unused =
        database.run(connection -> Jdbc.update(connection, WRITE, mesh, name, order, json));
  }

  @Override
  public List<OtherMesh> otherMeshes() {
    return database.run(connection -> OtherMeshRows.find(connection, this));
  }

  @Override
  public void close() {
    database.close();
  }
}
