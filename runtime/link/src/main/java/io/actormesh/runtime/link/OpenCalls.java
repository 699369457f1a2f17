package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight calls of one caller on the serving node. Confined to the connection's event loop.
 */
final class OpenCalls {

  private final int maxSlots;
  private @Nullable ServerCall[] bySlot = new @Nullable ServerCall[64];

  OpenCalls(int maxCalls) {
    this.maxSlots = maxCalls;
  }

  /**
   * Adds a call and returns the call that previously occupied its slot, or null. Reuse of a slot
   * means that the caller has abandoned the previous call.
   */
  @Nullable ServerCall add(ServerCall call) {
    int slot = OutboundTable.slotOf(call.id());
    if (slot >= maxSlots) {
      throw new LinkProtocolException(
          CloseReason.CREDIT_EXCEEDED,
          "call slot " + slot + " exceeds the granted limit of " + maxSlots + " calls");
    }
    if (slot >= bySlot.length) {
      bySlot = Arrays.copyOf(bySlot, Math.max(slot + 1, bySlot.length * 2));
    }
    ServerCall previous = bySlot[slot];
    bySlot[slot] = call;
    return previous;
  }

  @Nullable ServerCall get(long id) {
    int slot = OutboundTable.slotOf(id);
    ServerCall call = slot < bySlot.length ? bySlot[slot] : null;
    return call != null && call.id() == id ? call : null;
  }

  void remove(ServerCall call) {
    int slot = OutboundTable.slotOf(call.id());
    if (slot < bySlot.length && bySlot[slot] == call) {
      bySlot[slot] = null;
    }
  }

  /** Removes all calls and returns them in an array that may contain nulls. */
  @Nullable ServerCall[] removeAll() {
    @Nullable ServerCall[] all = bySlot;
    bySlot = new @Nullable ServerCall[0];
    return all;
  }
}
