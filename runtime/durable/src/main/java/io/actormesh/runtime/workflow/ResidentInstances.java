package io.actormesh.runtime.workflow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The limit in bytes on the large instances of a workflow whose entities stay in memory. The node's
 * own limit counts entities and follows garbage collections, which is too coarse for states of
 * several megabytes. Thread-safe.
 */
public final class ResidentInstances {
  /** The size up to which the node's limit suffices, so that a command takes no lock. */
  private static final int SMALL_BYTES = 32 << 10;

  private final long maxBytes;
  private final Consumer<String> passivate;

  /** The sizes by ID, least recently used first. */
  @GuardedBy("this") private final Map<String, Integer> sizes = new LinkedHashMap<>();

  @GuardedBy("this") private long total;

  /**
   * Creates an empty set.
   *
   * @param passivate stops the entity of an ID without blocking
   */
  public ResidentInstances(long maxBytes, Consumer<String> passivate) {
    this.maxBytes = maxBytes;
    this.passivate = passivate;
  }

  /** Records a command, and passivates the least recently used other instances beyond the limit. */
  public void onUsed(String id, int stateBytes) {
    if (stateBytes > SMALL_BYTES) {
      evictFor(id, stateBytes).forEach(passivate);
    }
  }

  private synchronized List<String> evictFor(String id, int stateBytes) {
    Integer previous = sizes.remove(id);
    total += stateBytes - (previous == null ? 0 : previous);
    List<String> evicted = new ArrayList<>();
    Iterator<Map.Entry<String, Integer>> eldest = sizes.entrySet().iterator();
    while (total > maxBytes && eldest.hasNext()) {
      Map.Entry<String, Integer> entry = eldest.next();
      evicted.add(entry.getKey());
      total -= entry.getValue();
      eldest.remove();
    }
    sizes.put(id, stateBytes);
    return evicted;
  }
}
