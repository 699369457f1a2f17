package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/**
 * The unacknowledged one-way calls whose messages are in the stash of one actor. Pekko does not
 * reveal which message it unstashes, so they complete together. Used only by that actor.
 */
final class StashedCalls {
  private final StashBuffer<?> stash;
  private final List<HostedCall<?>> calls = new ArrayList<>();

  StashedCalls(StashBuffer<?> stash) {
    this.stash = stash;
  }

  void add(HostedCall<?> call) {
    calls.removeIf(HostedCall::isFinished);
    calls.add(call);
  }

  /** Completes the calls if the stash is empty and no write is pending, and returns whether so. */
  boolean tryComplete(ActorPhase phase) {
    boolean processed = stash.isEmpty() && phase.acceptsCommands();
    if (processed) {
      calls.forEach(HostedCall::completeOneWay);
    }
    return processed;
  }

  void fail(Refusal refusal) {
    calls.forEach(call -> call.fail(refusal, Outcome.IGNORED));
  }
}
