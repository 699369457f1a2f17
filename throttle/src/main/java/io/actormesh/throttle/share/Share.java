package io.actormesh.throttle.share;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link SharedLimit} that one holder uses. Shares form a tree of services,
 * operations, and keys or callers, whose root counts the total usage. Thread-safe.
 */
public final class Share {
  /** The time for which a holder counts as a competitor after its last request. */
  private static final long COMPETITION_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The number of children above which unused ones are removed. Clients choose their names. */
  private static final int MAX_RETAINED_CHILDREN = 16;

  /** The count of a removed share. It stays negative if a racing thread adds to it. */
  private static final long REMOVED = Long.MIN_VALUE;

  final Object name;
  final AtomicLong held = new AtomicLong();
  private final @Nullable Share parent;
  private final Map<Object, Share> children = new ConcurrentHashMap<>();

  // These fields are unsynchronized, because the next request repairs a lost update.
  private @Nullable Object lastChild;
  private long lastRequestNanos;
  private long competitorNanos;
  private boolean hadCompetitor;

  Share(Object name, @Nullable Share parent) {
    this.name = name;
    this.parent = parent;
  }

  /** Returns an amount that was acquired with this share to the limit. */
  public void release(long amount) {
    if (amount == 0) {
      return;
    }
    long remaining = held.addAndGet(-amount);
    if (parent != null) {
      if (remaining == 0
          && parent.children.size() > MAX_RETAINED_CHILDREN
          && held.compareAndSet(0, REMOVED)) {
        parent.children.remove(name, this);
      }
      parent.release(amount);
    }
  }

  /** Returns whether this share belongs to a holder, rather than to the limit as a whole. */
  public boolean hasHolder() {
    return parent != null;
  }

  /** Moves an amount from this share to another one that is in use, without checking the limit. */
  public void moveTo(Share target, long amount) {
    if (target != this) {
      target.grow(amount);
      release(amount);
    }
  }

  private void grow(long amount) {
    if (parent != null) {
      parent.grow(amount);
    }
    held.addAndGet(amount);
  }

  /** Charges a child with an amount that this share already includes. */
  Share charge(Object childName, long amount) {
    while (true) {
      Share child = children.get(childName);
      if (child == null) {
        child = children.computeIfAbsent(childName, any -> new Share(childName, this));
      }
      if (child.held.addAndGet(amount) > 0) {
        return child;
      }
      children.remove(childName, child);
    }
  }

  @Nullable Share child(Object childName) {
    return children.get(childName);
  }

  /** Records a request of a child, and returns whether another child has made one recently. */
  boolean recordRequest(Object childName, long nowNanos) {
    // The field is read once, so that two first requests of one child do not look like competitors.
    Object previous = lastChild;
    if (!childName.equals(previous)) {
      if (previous != null) {
        competitorNanos = lastRequestNanos;
        hadCompetitor = true;
      }
      lastChild = childName;
    }
    lastRequestNanos = nowNanos;
    return hadCompetitor && nowNanos - competitorNanos < COMPETITION_NANOS;
  }

  /** Returns the child that holds the most, or null if no child holds anything. */
  @Nullable Share largestChild() {
    Share largest = null;
    long most = 0;
    for (Share child : children.values()) {
      long amount = child.held.get();
      if (amount > most) {
        most = amount;
        largest = child;
      }
    }
    return largest;
  }

  /** Returns the number of shares in this subtree. */
  int size() {
    return 1 + children.values().stream().mapToInt(Share::size).sum();
  }
}
