package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.link.ThreadActivity;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The record of what one thread is handling. Only that thread writes it. It takes a lock only after
 * an interrupt.
 */
public final class HandlerSlot {
  /** One invocation of a handler. Invocations are compared by identity. */
  static final class Invocation {
    private final Handler handler;
    private final Object message;

    /** The call that the message stands for. The watchdog may see it one sample late. */
    private @Nullable Object call;

    private Invocation(Handler handler, Object message) {
      this.handler = handler;
      this.message = message;
    }

    Handler handler() {
      return handler;
    }

    Object subject() {
      Object started = call;
      return started == null ? message : started;
    }
  }

  /** The position of the value. The rest of the array is padding against false sharing. */
  private static final int INDEX = 16;

  final Thread thread = Thread.currentThread();
  final ThreadActivity activity = new ThreadActivity(thread);
  private final AtomicReferenceArray<@Nullable Invocation> padded =
      new AtomicReferenceArray<>(2 * INDEX);

  /** The invocation that the last sample has found. The watchdog's lock guards this field. */
  @Nullable RunningHandler running;

  /** Whether another thread may have interrupted this one, or is about to. */
  private volatile boolean interrupting;

  HandlerSlot() {}

  void enter(Handler handler, Object subject) {
    padded.setRelease(INDEX, new Invocation(handler, subject));
  }

  /** Reuses the invocation for its first call, because a second store costs a write barrier. */
  void onCallStarted(Handler handler, Object call) {
    Invocation current = padded.getPlain(INDEX);
    if (current != null && current.call == null) {
      VarHandle.releaseFence();
      current.call = call;
    } else {
      leave();
      enter(handler, call);
    }
  }

  /** Records that the thread has left the actor, and clears an interrupt that was meant for it. */
  public void leave() {
    // Both threads write before they read, so at least one of them notices the other.
    padded.set(INDEX, null);
    if (interrupting) {
      synchronized (this) {
        interrupting = false;
        var unused = Thread.interrupted();
      }
    }
  }

  /** Interrupts an invocation, unless it has ended. The interrupt never reaches a later one. */
  @SuppressWarnings("ReferenceEquality") // Equal invocations are still different ones.
  synchronized void interrupt(Invocation invocation) {
    interrupting = true;
    if (padded.get(INDEX) == invocation) {
      thread.interrupt();
    }
  }

  @Nullable Invocation current() {
    return padded.getAcquire(INDEX);
  }
}
