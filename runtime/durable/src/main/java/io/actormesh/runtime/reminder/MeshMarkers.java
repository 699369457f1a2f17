package io.actormesh.runtime.reminder;

import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects whether another mesh runs the same service on the same database. In that case, both
 * meshes would send the service's reminders and write events for the same keys.
 *
 * <p>The node that sends a service's reminders periodically writes a marker row with the name of
 * its mesh. Markers are stored as reminders under a reserved service name, so they need no extra
 * table and are never sent.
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

  private MeshMarkers() {}

  /**
   * Updates this mesh's marker for a service, and returns the names of the other meshes that have a
   * recent marker for it. This method blocks.
   */
  public static List<String> update(
      ReminderStore store, String mesh, String service, long nowMillis) {
    store.put(
        new StoredReminder(
            SERVICE,
            service,
            mesh,
            nowMillis,
            0,
            Long.MAX_VALUE,
            0,
            TYPE,
            ByteString.fromString(mesh)));
    List<StoredReminder> markers = store.list(SERVICE, service, MAX_MESHES);
    long oldest = nowMillis - MAX_AGE.toMillis();
    markers.stream()
        .filter(marker -> marker.dueMillis() < oldest)
        .forEach(marker -> store.compareAndSet(marker, null));
    return markers.stream()
        .filter(marker -> marker.dueMillis() >= oldest && !marker.name().equals(mesh))
        .map(StoredReminder::name)
        .toList();
  }
}
