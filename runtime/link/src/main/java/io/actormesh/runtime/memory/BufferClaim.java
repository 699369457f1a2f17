package io.actormesh.runtime.memory;

import org.jspecify.annotations.Nullable;

/**
 * Reports the size of one buffer to a {@link BufferAccount}. Must be used by only one thread at a
 * time.
 */
public final class BufferClaim {

  private final BufferAccount account;
  private long size;
  private boolean closed;
  private @Nullable Runnable releaseAction;

  BufferClaim(BufferAccount account) {
    this.account = account;
  }

  public long size() {
    return size;
  }

  /**
   * Sets the size of the buffer. If an increase exceeds the budget, accounts are evicted, possibly
   * including this claim's account.
   */
  public void resize(long bytes) {
    long change = bytes - size;
    if (change != 0 && !closed) {
      size = bytes;
      account.add(change);
    }
  }

  /** Increases the size of the buffer by the given number of bytes, which may be negative. */
  public void add(long bytes) {
    resize(size + bytes);
  }

  /**
   * Registers an action that frees the buffer as soon as the account is evicted. A buffer that is
   * not owned by the connection's event loop needs one, because the budget gives its memory to
   * other connections when the channel closes, even if the owner has not run yet.
   *
   * @param action runs on any thread, and must neither block nor use this claim
   */
  public void releaseOnEviction(Runnable action) {
    releaseAction = action;
    account.addReleaseAction(action);
  }

  /** Sets the size to zero. Later changes are ignored. */
  public void close() {
    resize(0);
    closed = true;
    if (releaseAction != null) {
      account.removeReleaseAction(releaseAction);
      releaseAction = null;
    }
  }

  /** Returns whether the account was evicted, in which case the owner must free its buffer. */
  public boolean isEvicted() {
    return account.isEvicted();
  }
}
