package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.delivery.KeyState.Step;
import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keys that are in memory, with a FIFO queue for each {@link Step}. Not thread-safe. */
final class KeyTable {
  private final DeliveryLimits limits;
  private final Predicate<String> serves;
  private final IntConsumer onLeftBehind;
  private final EventBudget committed;
  private final EventBudget read;
  private final Map<String, KeyState> keys = new HashMap<>();
  private final Map<Step, Set<KeyState>> queues = new EnumMap<>(Step.class);
  private final Map<KeyState, Step> queued = new HashMap<>();
  private final Map<RetryKind, Integer> retrying = new EnumMap<>(RetryKind.class);

  /**
   * Creates an empty table.
   *
   * @param serves returns whether this node may deliver the events of a key
   * @param onLeftBehind receives the partition of each key that is removed although it may have
   *     pending events
   */
  KeyTable(DeliveryLimits limits, Predicate<String> serves, IntConsumer onLeftBehind) {
    this.limits = limits;
    this.serves = serves;
    this.onLeftBehind = onLeftBehind;
    this.committed = new EventBudget(limits.events(), limits.bytes());
    this.read = new EventBudget(limits.events(), limits.bytes());
    for (Step step : Step.values()) {
      queues.put(step, new LinkedHashSet<>());
    }
  }

  @Nullable KeyState find(String key) {
    return keys.get(key);
  }

  /** Returns a key that cannot have been removed, because it has a task in flight. */
  KeyState get(String key) {
    return Objects.requireNonNull(keys.get(key), key);
  }

  boolean isFull() {
    return keys.size() >= limits.keys();
  }

  /** Adds a key. The caller must check {@link #isFull} before, and call {@link #advance} after. */
  KeyState add(String key, int partition) {
    KeyState state = new KeyState(key, partition, new KeyBuffer(committed, read));
    keys.put(key, state);
    return state;
  }

  /** Queues a key for its next step, or removes it if there is none. A busy key is not changed. */
  void advance(KeyState state) {
    if (state.busy) {
      return;
    }
    boolean served = serves.test(state.key);
    if (!served) {
      state.reset();
    }
    Step step = state.step();
    if (step == Step.NONE) {
      remove(state);
    } else if (step == Step.LOOK_UP && !served) {
      leaveBehind(state);
    } else if (queued.get(state) != step) {
      dequeue(state);
      queued.put(state, step);
      queue(step).add(state);
    }
  }

  void advanceAll() {
    List.copyOf(keys.values()).forEach(this::advance);
  }

  /**
   * Removes the first key from a queue and marks it as busy, or returns null if there is none. The
   * ownership is checked again, because the key may have waited for a long time.
   */
  @Nullable KeyState take(Step step) {
    Set<KeyState> queue = queue(step);
    while (!queue.isEmpty()) {
      KeyState state = queue.iterator().next();
      dequeue(state);
      if (step == Step.PARK || step == Step.ASSIGN || serves.test(state.key)) {
        state.busy = true;
        return state;
      }
      advance(state);
    }
    return null;
  }

  List<KeyState> take(Step step, int limit) {
    List<KeyState> taken = new ArrayList<>();
    while (taken.size() < limit) {
      KeyState state = take(step);
      if (state == null) {
        break;
      }
      taken.add(state);
    }
    return taken;
  }

  /** Removes a key whose pending events a later scan has to find. */
  void leaveBehind(KeyState state) {
    remove(state);
    onLeftBehind.accept(state.partition);
  }

  void remove(KeyState state) {
    dequeue(state);
    setRetrying(state, null);
    state.buffer.clear();
    keys.remove(state.key);
  }

  void setRetrying(KeyState state, @Nullable RetryKind kind) {
    if (state.retrying != null) {
      retrying.merge(state.retrying, -1, Integer::sum);
    }
    if (kind != null) {
      retrying.merge(kind, 1, Integer::sum);
    }
    state.retrying = kind;
  }

  int retrying(RetryKind kind) {
    return retrying.getOrDefault(kind, 0);
  }

  int size() {
    return keys.size();
  }

  int waitingFor(Step step) {
    return queue(step).size();
  }

  boolean canRead() {
    return !read.isExhausted();
  }

  /** Returns the number of keys whose buffer contains events from the database. */
  int withReadEvents() {
    return read.pages();
  }

  int bufferedEvents() {
    return committed.events() + read.events();
  }

  long bufferedBytes() {
    return committed.bytes() + read.bytes();
  }

  private void dequeue(KeyState state) {
    Step step = queued.remove(state);
    if (step != null) {
      queue(step).remove(state);
    }
  }

  private Set<KeyState> queue(Step step) {
    return Objects.requireNonNull(queues.get(step));
  }
}
