package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.link.Refusal;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queued and running calls of an instance, tracked in order to enforce their deadlines and to
 * fail them when the instance stops. Any thread may add, remove and iterate over calls.
 *
 * <p>The deadline sweep scans the calls every 5 ms, so the first table is small. A larger table is
 * chained to one that fills up, and is skipped while it is empty.
 */
final class InstanceCalls<C> {
  private static final int FIRST_CAPACITY = 64;
  private static final int GROWTH_FACTOR = 4;
  private static final int MAX_PROBES = 16;

  private final Table<C> first = new Table<>(FIRST_CAPACITY);
  private final AtomicInteger nextSlot = new AtomicInteger();

  void add(HostedCall<C> call) {
    int start = nextSlot.getAndIncrement();
    Table<C> table = first;
    while (!table.tryAdd(call, start)) {
      table = table.overflow();
    }
  }

  void remove(HostedCall<C> call) {
    call.table().free(call.slot());
  }

  /**
   * Rejects the queued calls so that their callers can retry them elsewhere. Accepted one-way calls
   * stay in the queue.
   */
  void rejectQueued(Refusal refusal) {
    forEach(
        call -> {
          if (!call.promised()) {
            call.rejectIfQueued(CallState.REJECTED, refusal);
          }
        });
  }

  void forEach(Consumer<HostedCall<C>> action) {
    for (Table<C> table = first; table != null; table = table.next.get()) {
      table.forEach(action);
    }
  }

  /**
   * Returns whether the instance has no calls, ignoring overdue calls. The service may still be
   * processing an overdue call, but no caller is waiting for it.
   */
  boolean isEmpty() {
    for (Table<C> table = first; table != null; table = table.next.get()) {
      if (!table.isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** A fixed-size array of call slots, with a link to an overflow table. */
  static final class Table<C> {
    private final AtomicReferenceArray<@Nullable HostedCall<C>> slots;
    private final int mask;
    private final AtomicReference<@Nullable Table<C>> next = new AtomicReference<>();

    /** An upper bound on the calls in an overflow table. The first table saves the updates. */
    private final AtomicInteger calls = new AtomicInteger();

    Table(int size) {
      slots = new AtomicReferenceArray<>(size);
      mask = size - 1;
    }

    boolean tryAdd(HostedCall<C> call, int start) {
      for (int i = 0; i < MAX_PROBES; i++) {
        int slot = (start + i) & mask;
        if (slots.getPlain(slot) == null) {
          count(1);
          call.setSlot(this, slot);
          if (slots.compareAndSet(slot, null, call)) {
            return true;
          }
          count(-1);
        }
      }
      return false;
    }

    void free(int slot) {
      slots.setRelease(slot, null);
      count(-1);
    }

    private boolean isOverflow() {
      return slots.length() > FIRST_CAPACITY;
    }

    private void count(int change) {
      if (isOverflow()) {
        calls.addAndGet(change);
      }
    }

    void forEach(Consumer<HostedCall<C>> action) {
      if (isOverflow() && calls.get() == 0) {
        return;
      }
      for (int slot = 0; slot <= mask; slot++) {
        HostedCall<C> call = slots.get(slot);
        if (call != null) {
          action.accept(call);
        }
      }
    }

    boolean isEmpty() {
      for (int slot = 0; slot <= mask; slot++) {
        HostedCall<C> call = slots.get(slot);
        if (call != null && call.state() != CallState.OVERDUE) {
          return false;
        }
      }
      return true;
    }

    Table<C> overflow() {
      Table<C> existing = next.get();
      if (existing != null) {
        return existing;
      }
      Table<C> created = new Table<>(GROWTH_FACTOR * (mask + 1));
      return next.compareAndSet(null, created) ? created : overflow();
    }
  }
}
