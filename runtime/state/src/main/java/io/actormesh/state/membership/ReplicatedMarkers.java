package io.actormesh.state.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.membership.database.MeshProtection;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds running processes through their {@link MeshMarkers}. A logical replica that omits the
 * member table receives those markers, but not the announcements of a mesh with an arbiter.
 */
final class ReplicatedMarkers {

  /** The age at which a marker, which is renewed every 10 s, is late. */
  private static final long EXPIRY_MILLIS = 15_000;

  private record Marker(String service, String mesh, String writer, long renewedAt) {}

  private ReplicatedMarkers() {}

  /** Returns an entry for each process that has recent markers, but no announcement. May block. */
  static List<Entry> read(Connection connection, long now, List<Entry> announcements)
      throws SQLException {
    Set<NodeId> announced =
        announcements.stream()
            .map(entry -> entry.announcement().process())
            .collect(Collectors.toSet());
    List<Marker> markers =
        Jdbc.query(
            connection,
            "SELECT actor_key, name, message, due FROM actormesh_reminder WHERE service = '$mesh' AND due >= ?",
            row ->
                new Marker(
                    row.getString(1),
                    row.getString(2),
                    new String(row.getBytes(3), UTF_8),
                    row.getLong(4)),
            now - EXPIRY_MILLIS);
    List<Entry> entries = new ArrayList<>();
    markers.stream()
        .collect(Collectors.groupingBy(Marker::writer))
        .forEach(
            (writer, own) ->
                NodeId.parse(writer)
                    .filter(process -> !announced.contains(process))
                    .ifPresent(process -> entries.add(entry(process, own))));
    return entries;
  }

  private static Entry entry(NodeId process, List<Marker> markers) {
    long renewedAt = markers.stream().mapToLong(Marker::renewedAt).max().orElseThrow();
    Set<String> services = markers.stream().map(Marker::service).collect(Collectors.toSet());
    return new Entry(
        new Announcement(
            process,
            markers.get(0).mesh(),
            Announcement.Stage.RUNNING,
            false,
            services,
            renewedAt,
            MeshProtection.NONE),
        false,
        renewedAt);
  }
}
