package io.actormesh.state.membership;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The {@link PolicyRows} of another mesh.
 *
 * @param announcements the announcements of that mesh's processes
 * @param table the name of the table, with its schema on PostgreSQL
 * @param own the name of this node's mesh
 */
record OtherPolicyRows(
    String name,
    Set<String> policies,
    List<Entry> announcements,
    String table,
    String own,
    PolicyRows archive)
    implements OtherMesh {

  private static final String QUALIFIED_NAME =
      "SELECT relnamespace::regnamespace || '.' || relname FROM pg_class WHERE oid = to_regclass(?)";

  /** Returns the meshes other than {@code own}. Blocks. */
  static List<OtherMesh> find(
      Connection connection, Database database, PolicyRows archive, String own)
      throws SQLException {
    if (!Tables.exists(connection, Schema.REMINDERS)) {
      return List.of();
    }
    String sql =
        "SELECT name, actor_key FROM "
            + Schema.REMINDERS
            + PolicyRows.ALL
            + " AND name <> ? AND name LIKE ?";
    // A laptop must not be advised to take the rows of production.
    String visible = own.endsWith(PolicyRows.LOOPBACK) ? "%" + PolicyRows.LOOPBACK : "%";
    Map<String, Set<String>> byMesh =
        Jdbc.query(
                connection, sql, row -> Map.entry(row.getString(1), row.getString(2)), own, visible)
            .stream()
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    TreeMap::new,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    if (byMesh.isEmpty()) {
      return List.of();
    }
    long now = Jdbc.query(connection, database.timeQuery(), row -> row.getLong(1)).get(0);
    List<Entry> entries =
        AnnouncementRows.read(connection, new AnnouncementRows.Status(now, 0, true, false));
    String table =
        database == Database.POSTGRESQL
            ? Jdbc.strings(connection, QUALIFIED_NAME, Schema.REMINDERS).get(0)
            : Schema.REMINDERS;
    List<OtherMesh> found = new ArrayList<>();
    byMesh.forEach(
        (mesh, policies) ->
            found.add(
                new OtherPolicyRows(mesh, policies, ofMesh(mesh, entries), table, own, archive)));
    return found;
  }

  private static List<Entry> ofMesh(String mesh, List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.announcement().mesh().equals(mesh.replace(PolicyRows.LOOPBACK, "")))
        .toList();
  }

  @Override
  public Set<String> statefulServices() {
    return announcements.stream()
        .flatMap(entry -> entry.announcement().services().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public boolean isRunning() {
    return announcements.stream()
        .anyMatch(
            entry ->
                !entry.expired() && entry.announcement().stage() != Announcement.Stage.STOPPED);
  }

  @Override
  public Optional<String> read(String policy) {
    return archive.read(name, policy);
  }

  @Override
  public String fix(List<String> names) {
    String rows =
        (PolicyRows.ALL + " AND name = " + literal(name) + " AND actor_key IN ")
            + names.stream()
                .map(OtherPolicyRows::literal)
                .collect(Collectors.joining(", ", "(", ");"));
    return ("To apply them, run: UPDATE " + table + " SET name = " + literal(own) + rows)
        + (" Then restart one node. To discard them, run: DELETE FROM " + table + rows);
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
