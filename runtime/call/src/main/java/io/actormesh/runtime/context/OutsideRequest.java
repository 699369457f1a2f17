package io.actormesh.runtime.context;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request that is served outside of any service, such as by a Spring controller. Its calls have
 * its user, trace and request ID, but are otherwise like calls without a parent: they keep their
 * own caller, priority and deadline.
 *
 * @param authentication the framework's object for the user, which never leaves this JVM, or null
 */
public record OutsideRequest(CallContext context, @Nullable Object authentication)
    implements RequestOrigin {

  /** Returns the context of such a request. */
  public static CallContext contextOf(
      @Nullable String identity, @Nullable TraceContext trace, InheritedValues inherited) {
    long deadlineNanos = Ticker.system().nowNanos() + WorkScope.NO_DEADLINE_NANOS;
    return new CallContext(
        "",
        "",
        "",
        Priority.NORMAL,
        deadlineNanos,
        1,
        trace,
        identity,
        Baggage.EMPTY,
        inherited,
        null);
  }

  /** Returns whether a context belongs to such a request. */
  public static boolean isOutside(CallContext context) {
    return context.service().isEmpty() && context.caller().isEmpty();
  }

  /** Compares values, because the framework creates a new context for each call. */
  @Override
  public boolean isSameRequest(RequestOrigin other) {
    return other instanceof OutsideRequest
        && Objects.equals(context.identity(), other.context().identity())
        && context.inherited().equals(other.context().inherited());
  }
}
