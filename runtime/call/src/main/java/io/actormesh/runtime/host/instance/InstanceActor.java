package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** An actor that takes calls from an instance's queue: the instance's own actor, or a stand-in. */
public final class InstanceActor {
  final ActorRef<RunToken> ref;
  final RunTokens tokens;

  /** The handler for which this actor was passed over, or null. It may have returned since. */
  volatile @Nullable RunningHandler blockedBy;

  public InstanceActor(ActorRef<RunToken> ref) {
    this.ref = ref;
    this.tokens = new RunTokens(ref);
  }

  /** Records that the actor has taken a token from its mailbox. */
  public void onTokenReceived() {
    tokens.onReceived();
  }

  boolean isBlocked() {
    RunningHandler handler = blockedBy;
    return handler != null && handler.isRunning();
  }

  boolean isStuck() {
    RunningHandler handler = blockedBy;
    return handler != null && handler.isRunning() && handler.isStuck();
  }
}
