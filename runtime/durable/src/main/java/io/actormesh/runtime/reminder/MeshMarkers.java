package io.actormesh.runtime.reminder;

import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects whether another mesh runs the same service on the same database. In that case, both
 * meshes would send the service's reminders and write events for the same keys.
 *
 * <p>The node that sends a service's reminders periodically writes a marker row with the name of
 * its mesh. Markers are stored as reminders under a reserved service name, so they need no extra
 * table and are never sent. Meshes with the same name share a row, and overwrite each other's
 * marker. This class is not thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class MeshMarkers {

  private static final String SERVICE = "$mesh";
  private static final String TYPE = "1/marker";
  private static final int MAX_MESHES = 10;

  /**
   * The maximum age of a marker. An older one belongs to a mesh that has stopped or was renamed.
   */
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  /** The number of consecutive overwrites that a move of the sender cannot explain. */
  private static final int MIN_OVERWRITES = 2;

  private final String mesh;
  private final ByteString writer;

  /** The number of consecutive updates that found another node's marker, by service. */
  private final Map<String, Integer> overwrites = new HashMap<>();

  /** The time at which each other mesh had written its marker when this node first saw it. */
  private final Map<Source, Long> firstSeen = new HashMap<>();

  private record Source(String service, String mesh) {
    static Source of(StoredReminder marker) {
      return new Source(marker.key(), marker.name());
    }
  }

  /**
   * Creates the markers of one node.
   *
   * @param writer a text that identifies the node's process
   */
  public MeshMarkers(String mesh, String writer) {
    this.mesh = mesh;
    this.writer = ByteString.fromString(writer);
  }

  /**
   * Updates this mesh's markers for the services, and discards the counts of other services. This
   * method blocks.
   *
   * @return the names of the other meshes that have recently renewed their marker, for each service
   *     in order
   */
  public Map<String, List<String>> update(
      ReminderStore store, Set<String> services, long nowMillis) {
    overwrites.keySet().retainAll(services);
    // The order prevents a deadlock with another mesh of the same name.
    List<String> sorted = services.stream().sorted().toList();
    List<StoredReminder> markers =
        store.exchange(
            sorted.stream().map(service -> marker(service, nowMillis)).toList(), MAX_MESHES);
    long oldest = nowMillis - MAX_AGE.toMillis();
    markers.stream()
        .filter(marker -> marker.dueMillis() < oldest)
        .forEach(marker -> store.compareAndSet(marker, null));
    firstSeen.keySet().retainAll(markers.stream().map(Source::of).collect(Collectors.toSet()));
    Map<String, List<String>> result = new LinkedHashMap<>();
    for (String service : sorted) {
      List<String> others =
          markers.stream()
              .filter(marker -> marker.key().equals(service))
              .filter(marker -> marker.dueMillis() >= oldest && !marker.message().equals(writer))
              .filter(marker -> marker.name().equals(mesh) || isRenewed(marker))
              .map(StoredReminder::name)
              .toList();
      // The first update finds the marker of the previous sender.
      int count =
          overwrites.compute(
              service, (key, before) -> before == null || !others.contains(mesh) ? 0 : before + 1);
      result.put(
          service,
          others.stream().filter(name -> !name.equals(mesh) || count >= MIN_OVERWRITES).toList());
    }
    return result;
  }

  /** Returns whether a marker has changed, unlike that of a mesh that had already stopped. */
  private boolean isRenewed(StoredReminder marker) {
    return firstSeen.computeIfAbsent(Source.of(marker), any -> marker.dueMillis())
        != marker.dueMillis();
  }

  private StoredReminder marker(String service, long nowMillis) {
    return new StoredReminder(
        SERVICE, service, mesh, nowMillis, 0, Long.MAX_VALUE, 0, TYPE, writer);
  }
}
