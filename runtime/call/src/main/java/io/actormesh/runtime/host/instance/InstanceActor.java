package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.dispatch.RunningHandler;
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

  /** The handler that the watchdog has found last, or null. It may have returned since. */
  private volatile @Nullable RunningHandler sampled;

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
    sampled = handler;
  }

  /** Returns the handler that has been running since the last sample, or null. */
  @Nullable RunningHandler handler() {
    RunningHandler handler = sampled;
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
