package io.actormesh.runtime.link;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Defers the writes of a thread that sends several replies in a row, so that each event loop is
 * woken only once, after the last reply. Otherwise the first reply would wake the loop, the loop
 * would write the replies in several batches, and each batch would also wake threads on the calling
 * node. Thread-safe.
 */
public final class DeferredWrites {

  private static final ThreadLocal<@Nullable DeferredWrites> CURRENT = new ThreadLocal<>();

  private final BooleanSupplier moreRepliesExpected;
  private final boolean defersCalls;
  private final Set<Runnable> writes = ConcurrentHashMap.newKeySet();

  /**
   * Creates an instance with no deferred writes.
   *
   * @param moreRepliesExpected returns whether more replies are likely to follow immediately; while
   *     it returns true, a {@link #flush} must be guaranteed to occur soon, even if the sending
   *     thread blocks
   */
  public DeferredWrites(BooleanSupplier moreRepliesExpected) {
    this(moreRepliesExpected, false);
  }

  private DeferredWrites(BooleanSupplier moreRepliesExpected, boolean defersCalls) {
    this.moreRepliesExpected = moreRepliesExpected;
    this.defersCalls = defersCalls;
  }

  /** Returns an instance that also defers the writes of outbound calls. */
  static DeferredWrites ofRepliesAndCalls(BooleanSupplier moreWritesExpected) {
    return new DeferredWrites(moreWritesExpected, true);
  }

  /**
   * Defers a write if the current thread is between {@link #begin} and {@link #end} and more
   * replies are expected.
   *
   * @param write the write task; it runs once even if it is deferred several times, and may find
   *     nothing left to write
   * @return false if the caller must run the write immediately
   */
  public static boolean defer(Runnable write) {
    DeferredWrites current = CURRENT.get();
    return current != null && current.tryAdd(write);
  }

  /** Defers the write of an outbound call, under the same conditions as {@link #defer}. */
  static boolean deferCall(Runnable write) {
    DeferredWrites current = CURRENT.get();
    return current != null && current.defersCalls && current.tryAdd(write);
  }

  private boolean tryAdd(Runnable write) {
    if (!moreRepliesExpected.getAsBoolean()) {
      return false;
    }
    if (!writes.contains(write)) {
      writes.add(write);
    }
    // Check again, because the final flush may have run since the first check.
    return moreRepliesExpected.getAsBoolean();
  }

  /** Starts deferring the writes of the current thread. */
  public void begin() {
    CURRENT.set(this);
  }

  /** Stops deferring the writes of the current thread and flushes the deferred writes. */
  public void end() {
    pause();
    flush();
  }

  /** Stops deferring the writes of the current thread without flushing. */
  void pause() {
    CURRENT.set(null);
  }

  /** Runs the writes that any thread has deferred. */
  public void flush() {
    if (writes.isEmpty()) {
      return;
    }
    for (Iterator<Runnable> iterator = writes.iterator(); iterator.hasNext(); ) {
      Runnable write = iterator.next();
      // Remove the write before running it. Otherwise it would be lost if it were deferred again
      // while running.
      iterator.remove();
      write.run();
    }
  }
}
