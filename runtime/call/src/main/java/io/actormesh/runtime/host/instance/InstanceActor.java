package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** An actor that takes calls from an instance's queue, and the run tokens in its mailbox. */
public final class InstanceActor {
  private final ActorRef<RunToken> ref;
  private final AtomicInteger tokens = new AtomicInteger();

  /** Whether the actor has taken a token, and has not finished with it. */
  volatile boolean busy;

  /**
   * The handler that the watchdog has found last, or null. The reference is weak, because a handler
   * that has returned would retain its message. The watchdog retains a running one.
   */
  private volatile @Nullable WeakReference<RunningHandler> sampled;

  public InstanceActor(ActorRef<RunToken> ref) {
    this.ref = ref;
  }

  public ActorRef<RunToken> ref() {
    return ref;
  }

  /** Sends a token if the mailbox has fewer than {@code max}, and returns whether it did. */
  boolean tryIssue(int max) {
    for (int count = tokens.get(); count < max; count = tokens.get()) {
      if (tokens.compareAndSet(count, count + 1)) {
        ref.tell(RunToken.RUN);
        return true;
      }
    }
    return false;
  }

  int tokens() {
    return tokens.get();
  }

  /** Records that the actor has taken a token from its mailbox. */
  public void onTokenReceived() {
    busy = true;
    tokens.decrementAndGet();
  }

  public void onSampled(RunningHandler handler) {
    sampled = new WeakReference<>(handler);
  }

  /** Returns the handler that has been running since the last sample, or null. */
  @Nullable RunningHandler handler() {
    WeakReference<RunningHandler> last = sampled;
    RunningHandler handler = last == null ? null : last.get();
    return handler != null && handler.isRunning() ? handler : null;
  }

  boolean isStuck() {
    RunningHandler handler = handler();
    return handler != null && handler.isStuck();
  }

  /** Returns whether a stuck function handles a call whose caller no longer waits. */
  boolean isStuckInRequest() {
    RunningHandler handler = handler();
    return handler != null && handler.isStuck() && handler.isOverdueFunction(Duration.ZERO);
  }
}
