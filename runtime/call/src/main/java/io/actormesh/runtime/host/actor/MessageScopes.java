package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.host.instance.ServiceContext;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;

/** Determines the request to which each message of one actor belongs. Used only by that actor. */
final class MessageScopes {
  /**
   * Whether the behavior may have stashed a message. It is false as long as every message was a
   * request to which the behavior replied immediately.
   */
  private boolean mayHaveStashed;

  private boolean searched;
  private @Nullable Behavior<?> behavior;
  private @Nullable StashBuffer<?> stash;

  /** The request of the last message, which a pending write belongs to, or null. */
  private @Nullable RequestOrigin last;

  WorkScope ofCall(HostedCall<?> call, Object message, ActorPhase phase) {
    // Only a persistent behavior writes, and the store would cost every call a write barrier.
    last = phase == ActorPhase.PLAIN ? null : call;
    return guardLogs(WorkScope.handling(call, message));
  }

  /** Records that the behavior has returned from a call without completing it. */
  void onCallLeftOpen() {
    mayHaveStashed = true;
  }

  /**
   * Returns the scope of a message that is not a call. A reply reference in the message is the best
   * evidence, because one request's continuation may start the work of the next.
   */
  WorkScope ofMessage(Object message, ServiceContext service, ActorPhase phase) {
    mayHaveStashed = true;
    if (phase != ActorPhase.WRITING) {
      last = HeldResults.isFromApplication(message) ? originOf(message, service) : null;
    }
    return last == null ? WorkScope.unknown(service.name()) : guardLogs(WorkScope.continuing(last));
  }

  private static @Nullable RequestOrigin originOf(Object message, ServiceContext service) {
    Set<ReplyRef> references = ReplyRefs.in(message);
    if (references.isEmpty()) {
      return message instanceof PipedResult piped ? piped.scope().origin() : null;
    }
    HostedCall<?> call = references.iterator().next().call();
    return references.size() == 1 && call.serviceHolder().equals(service.name()) ? call : null;
  }

  /**
   * Records the result of a message.
   *
   * @param started the new behavior, or null if the behavior is unchanged or has stopped
   */
  void afterBehavior(@Nullable Behavior<?> started, ActorPhase phase, boolean restarted) {
    if (started != null) {
      behavior = started;
    }
    if (phase != ActorPhase.WRITING) {
      // An idle entity must not retain its last call.
      last = null;
    }
    if (restarted) {
      searched = false;
    }
  }

  private WorkScope guardLogs(WorkScope scope) {
    StashBuffer<?> known = mayHaveStashed ? stash() : stash;
    return known != null && known.nonEmpty() ? scope.withoutRequestInLogs() : scope;
  }

  /** Returns the stash of the behavior, or null if none has been found. */
  @Nullable StashBuffer<?> stash() {
    if (!searched && behavior != null) {
      searched = true;
      stash = Stashes.find(behavior);
    }
    return stash;
  }
}
