package io.actormesh.state.membership;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows of another mesh in the arbiter's policy table.
 *
 * @param table the name of the table with its schema, because an operator's search path can differ
 * @param own the archive of this node's mesh
 */
record OtherMeshRows(
    String name,
    Set<String> policies,
    Set<String> statefulServices,
    boolean isRunning,
    String table,
    PolicyCopies own)
    implements OtherMesh {

  private static final NumberedSql SELECT =
      MemberTable.statement(
          """
          SELECT p.mesh, array_agg(p.name),
            EXISTS (SELECT FROM actormesh_member m WHERE m.mesh = p.mesh AND m.state < @STOPPED
              AND m.changed > now() - interval '15 s'),
            (SELECT relnamespace::regnamespace || '.actormesh_policy' FROM pg_class
              WHERE oid = to_regclass('actormesh_policy'))
          FROM actormesh_policy p WHERE p.mesh <> ?1 GROUP BY p.mesh ORDER BY p.mesh
          """);

  /** Returns the meshes other than that of {@code own}. Blocks. */
  static List<OtherMesh> find(Connection connection, PolicyCopies own) throws SQLException {
    // A mesh with an arbiter has its announcements in the member table. Their age is irrelevant.
    List<Announcement> announcements =
        AnnouncementRows.read(connection, new AnnouncementRows.Status(0, 0, false, true)).stream()
            .map(Entry::announcement)
            .toList();
    return Jdbc.query(
        connection,
        SELECT.text(),
        row ->
            new OtherMeshRows(
                row.getString(1),
                Set.of((String[]) row.getArray(2).getArray()),
                servicesOf(row.getString(1), announcements),
                row.getBoolean(3),
                row.getString(4),
                own),
        SELECT.arguments(own.mesh()));
  }

  private static Set<String> servicesOf(String mesh, List<Announcement> announcements) {
    return announcements.stream()
        .filter(announcement -> announcement.mesh().equals(mesh))
        .flatMap(announcement -> announcement.services().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> read(String policy) {
    return own.read(name, policy);
  }

  @Override
  public String fix(List<String> names) {
    String rows =
        (" WHERE mesh = " + literal(name) + " AND name IN ")
            + names.stream()
                .map(OtherMeshRows::literal)
                .collect(Collectors.joining(", ", "(", ");"));
    return ("To apply them, run: UPDATE " + table + " SET mesh = " + literal(own.mesh()) + rows)
        + (" To discard them, run: DELETE FROM " + table + rows);
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
