package io.actormesh.runtime.events.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The limit on the data that the attempts in flight have loaded. A group may use half of it, and
 * can run one attempt beyond it. Each lane has its own groups. The attempts of a group get their
 * memory in order. Thread-safe.
 */
final class AttemptMemory {
  /** The size up to which the limit on deliveries in flight suffices. */
  private static final long FREE_BYTES = 4096;

  /** The number of groups above which their first attempts may use only twice the limit. */
  private static final int MAX_EXEMPT_GROUPS = 16;

  /** A request for memory, which must be released whether or not it has been granted. */
  static final class Reservation {
    final String group;
    final long bytes;
    final CompletableFuture<@Nullable Void> granted = new CompletableFuture<>();

    private Reservation(String group, long bytes) {
      this.group = group;
      this.bytes = bytes;
    }
  }

  private static final class Group {
    final Set<Reservation> waiting = new LinkedHashSet<>();
    final Set<Reservation> granted = new HashSet<>();
    long bytes;
  }

  private final long maxBytes;

  @GuardedBy("this") private final Map<String, Group> groups = new HashMap<>();

  @GuardedBy("this") private long total;

  AttemptMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  Reservation reserve(String group, long bytes) {
    Reservation reservation = new Reservation(group, bytes);
    List<Reservation> granted = List.of(reservation);
    if (bytes > FREE_BYTES) {
      synchronized (this) {
        groups.computeIfAbsent(group, name -> new Group()).waiting.add(reservation);
        granted = grant();
      }
    }
    granted.forEach(each -> each.granted.complete(null));
    return reservation;
  }

  /** Releases a reservation. A repeated call has no effect. */
  void release(Reservation reservation) {
    if (reservation.bytes <= FREE_BYTES) {
      return;
    }
    List<Reservation> granted;
    synchronized (this) {
      Group group = groups.get(reservation.group);
      if (group == null) {
        return;
      }
      group.waiting.remove(reservation);
      if (group.granted.remove(reservation)) {
        group.bytes -= reservation.bytes;
        total -= reservation.bytes;
      }
      if (group.waiting.isEmpty() && group.granted.isEmpty()) {
        groups.remove(reservation.group);
      }
      granted = grant();
    }
    granted.forEach(each -> each.granted.complete(null));
  }

  @GuardedBy("this") private List<Reservation> grant() {
    List<Reservation> granted = new ArrayList<>();
    for (Group group : groups.values()) {
      while (!group.waiting.isEmpty()) {
        Reservation next = group.waiting.iterator().next();
        boolean fits = total + next.bytes <= maxBytes && group.bytes + next.bytes <= maxBytes / 2;
        boolean exempt =
            group.granted.isEmpty() && (groups.size() <= MAX_EXEMPT_GROUPS || total < 2 * maxBytes);
        if (!fits && !exempt) {
          break;
        }
        group.waiting.remove(next);
        group.granted.add(next);
        group.bytes += next.bytes;
        total += next.bytes;
        granted.add(next);
      }
    }
    return granted;
  }
}
