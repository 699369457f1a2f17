package io.actormesh.runtime.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** A map that evicts its oldest entries when their total size exceeds a limit. Thread-safe. */
public final class ByteBoundedMap<K, V> {

  /** The default limit: 8 MiB, or 1/64 of a small heap. */
  public static final long DEFAULT_BYTES = Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64);

  /** The estimated heap size of an entry with its key, in addition to its declared size. */
  private static final int OVERHEAD = 512;

  private record Entry<V>(V value, long bytes) {}

  private final long maxBytes;

  @GuardedBy("this") private final Map<K, Entry<V>> entries = new LinkedHashMap<>();

  @GuardedBy("this") private long total;

  public ByteBoundedMap(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns the value of a key, after adding it with the given size if it is absent. */
  public synchronized V getOrAdd(K key, long bytes, Supplier<V> factory) {
    Entry<V> entry = entries.get(key);
    if (entry != null) {
      return entry.value();
    }
    V value = factory.get();
    put(key, value, bytes);
    return value;
  }

  /** Adds or replaces an entry, which becomes the newest one. */
  public synchronized void put(K key, V value, long bytes) {
    remove(key);
    entries.put(key, new Entry<>(value, bytes + OVERHEAD));
    total += bytes + OVERHEAD;
    for (Iterator<Entry<V>> oldest = entries.values().iterator(); total > maxBytes; ) {
      total -= oldest.next().bytes();
      oldest.remove();
    }
  }

  public synchronized void remove(K key) {
    Entry<V> removed = entries.remove(key);
    if (removed != null) {
      total -= removed.bytes();
    }
  }
}
