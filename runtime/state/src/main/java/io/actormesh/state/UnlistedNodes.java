package io.actormesh.state;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The nodes that store a mesh's entities without using the arbiter, according to the rows of {@code
 * MeshMarkers}. A new node without seeds would otherwise find an empty arbiter, and form a second
 * mesh.
 */
final class UnlistedNodes {

  private static final String MARKERS =
      """
      SELECT node[1], node[2], max(due) FROM actormesh_reminder r,
        regexp_match(encode(message, 'escape'), '^(.+)#([0-9a-f]{1,16})$') AS node
      WHERE service = '$mesh' AND name = ? AND due > extract(epoch FROM now()) * 1000 - 60000
        AND node IS NOT NULL AND NOT EXISTS (
          SELECT FROM actormesh_member WHERE mesh = r.name AND to_hex(incarnation) = node[2])
      GROUP BY node
      """;

  private UnlistedNodes() {}

  /** Returns a row for each such node of the last minute, which its marker renews. Blocks. */
  static List<ArbiterRow> find(Connection connection, String mesh) throws SQLException {
    if (!PostgresHistory.canReadMarkers(connection)) {
      return List.of();
    }
    return Jdbc.query(
        connection,
        MARKERS,
        row ->
            new ArbiterRow(
                new NodeId(row.getString(1), Long.parseUnsignedLong(row.getString(2), 16)),
                ArbiterRow.State.UP,
                row.getLong(3),
                0),
        mesh);
  }
}
