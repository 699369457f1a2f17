package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.memory.BufferAccount;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that a connection may use to reassemble payloads. Confined to the connection's
 * event loop.
 */
public final class ReassemblyBudget {

  private final long limit;
  private long reserved;

  private final @Nullable BufferAccount shared;

  /**
   * Creates a budget.
   *
   * @param shared an account in the node's memory budget, or null if the owner accounts for the
   *     bytes itself
   */
  public ReassemblyBudget(long limit, @Nullable BufferAccount shared) {
    this.limit = limit;
    this.shared = shared;
  }

  /**
   * Returns whether the bytes fit within this connection's limit, ignoring the node's memory
   * budget.
   */
  public boolean fitsConnection(int bytes) {
    return bytes <= limit - reserved;
  }

  public boolean tryReserve(int bytes) {
    if (!fitsConnection(bytes) || (shared != null && !shared.tryAdd(bytes))) {
      return false;
    }
    reserved += bytes;
    return true;
  }

  void release(int bytes) {
    reserved -= bytes;
    if (shared != null) {
      shared.add(-bytes);
    }
  }

  public long limit() {
    return limit;
  }

  public long reserved() {
    return reserved;
  }
}
