package io.actormesh.runtime.link;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The outbound calls of a connection, indexed by correlation ID. The upper 44 bits of an ID are an
 * increasing sequence number, so IDs are ordered by age. The lower 20 bits are the call's slot in
 * the table. No boxing, hashing or allocation occurs per call. Confined to the connection's event
 * loop.
 */
public final class OutboundTable {

  public static final int SLOT_BITS = 20;
  static final int MAX_CALLS = 1 << SLOT_BITS;

  private static final int SLOT_MASK = MAX_CALLS - 1;

  private @Nullable OutboundCall[] calls = new @Nullable OutboundCall[64];
  private int[] freeSlots = new int[64];
  private int freeCount;
  private int usedSlots;
  private long sequence;

  int size() {
    return usedSlots - freeCount;
  }

  /** Adds a call and assigns its ID. Fewer than {@link #MAX_CALLS} calls must be in flight. */
  void add(OutboundCall call) {
    int slot = freeCount > 0 ? freeSlots[--freeCount] : allocateSlot();
    calls[slot] = call;
    call.linkId = ++sequence << SLOT_BITS | slot;
  }

  /** Returns the call with the given ID, or null if it has completed. */
  @Nullable OutboundCall get(long id) {
    int slot = slotOf(id);
    OutboundCall call = slot < usedSlots ? calls[slot] : null;
    return call != null && call.linkId == id ? call : null;
  }

  /** Returns whether the ID has been assigned to a call, which may already have completed. */
  boolean wasIssued(long id) {
    long number = id >>> SLOT_BITS;
    return id > 0 && number > 0 && number <= sequence && slotOf(id) < usedSlots;
  }

  void remove(OutboundCall call) {
    int slot = slotOf(call.linkId);
    if (calls[slot] != call) {
      return;
    }
    calls[slot] = null;
    if (freeCount == freeSlots.length) {
      freeSlots = Arrays.copyOf(freeSlots, freeSlots.length * 2);
    }
    freeSlots[freeCount++] = slot;
  }

  /** Passes each in-flight call to the visitor, which may remove that call. */
  void forEach(Consumer<OutboundCall> visitor) {
    for (int slot = 0; slot < usedSlots; slot++) {
      OutboundCall call = calls[slot];
      if (call != null) {
        visitor.accept(call);
      }
    }
  }

  static int slotOf(long id) {
    return (int) id & SLOT_MASK;
  }

  private int allocateSlot() {
    if (usedSlots == MAX_CALLS) {
      throw new IllegalStateException(
          "The number of in-flight calls on the connection exceeds the limit of " + MAX_CALLS);
    }
    if (usedSlots == calls.length) {
      calls = Arrays.copyOf(calls, usedSlots * 2);
    }
    return usedSlots++;
  }
}
