package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** The record of what one thread is handling. Only that thread writes it, and takes no lock. */
public final class HandlerSlot {
  /** One invocation of a handler. Invocations are compared by identity. */
  record Invocation(Handler handler, Object subject) {}

  /** The position of the value. The rest of the array is padding against false sharing. */
  private static final int INDEX = 16;

  final Thread thread = Thread.currentThread();
  private final AtomicReferenceArray<@Nullable Invocation> padded =
      new AtomicReferenceArray<>(2 * INDEX);

  // The watchdog's lock guards these two fields.
  @Nullable Invocation sampled;
  @Nullable RunningHandler running;

  HandlerSlot() {}

  void enter(Handler handler, Object subject) {
    padded.setRelease(INDEX, new Invocation(handler, subject));
  }

  /** Records that the thread has left the actor. */
  public void leave() {
    padded.setRelease(INDEX, null);
  }

  @Nullable Invocation current() {
    return padded.getAcquire(INDEX);
  }
}
