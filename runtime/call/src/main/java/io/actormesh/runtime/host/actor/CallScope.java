package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.LogContext;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.tracing.MeshSpan;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor.ReceiveTarget;
import org.apache.pekko.actor.typed.TypedActorContext;

/**
 * Applies a behavior to the message of a call, with the call's context and span set as current.
 *
 * <p>A behavior can unstash other messages while it handles the call's message. Pekko does not
 * expose which message is being unstashed, so unstashed messages run without a context rather than
 * with the wrong context.
 */
final class CallScope {

  private CallScope() {}

  /**
   * Applies the behavior to the message and returns the next behavior.
   *
   * @param mayUnstash whether the actor may have stashed messages. If false, reading the call
   *     context skips the stack inspection that detects unstashing
   */
  static <C> Behavior<C> apply(
      HostedCall<C> call,
      C message,
      TypedActorContext<?> context,
      ReceiveTarget<C> target,
      boolean mayUnstash) {
    CallContext current = call.context();
    CallContext outerContext = LogContext.enter(current);
    BooleanSupplier outerCondition =
        mayUnstash ? AmbientContext.hideWhile(PekkoInternals::isUnstashing) : null;
    try {
      MeshSpan span = call.span();
      return span == null
          ? target.apply(context, message)
          : span.runInScope(() -> target.apply(context, message));
    } finally {
      if (mayUnstash) {
        var unused = AmbientContext.hideWhile(outerCondition);
      }
      LogContext.leave(current, outerContext);
    }
  }
}
