package io.actormesh.runtime.context;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a {@code context.ask} together with the asking handler's scope. Pekko passes the
 * outcome to the actor through threads and futures of its own, so the scope can travel only in the
 * value. The actor's mailbox separates the two again, before the application sees the outcome.
 *
 * <p>It is an exception, so that it can take the place of a failure as well as of a reply.
 */
public final class ScopedOutcome extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient WorkScope scope;
  private final transient Object outcome;

  /**
   * Creates the envelope of an outcome.
   *
   * @param outcome the reply, or the exception if this object is used as a failure
   */
  public ScopedOutcome(WorkScope scope, Object outcome) {
    super(null, null, false, false);
    this.scope = scope;
    this.outcome = outcome;
  }

  /**
   * Returns the scope of the current request if the thread is in the {@code context.ask} of a
   * service's actor, or else null.
   */
  public static @Nullable WorkScope askingScope(Continuation continuation) {
    WorkScope scope = WorkScope.current();
    if (scope == null
        || scope.origin() == null
        || scope.isExplicit()
        || !ScopeStack.isInContextAsk()) {
      return null;
    }
    WorkScope captured = WorkScope.captureVerified();
    return captured.origin() == null ? null : continuation.redirect(captured);
  }

  public WorkScope scope() {
    return scope;
  }

  public Object outcome() {
    return outcome;
  }
}
