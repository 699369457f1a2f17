package io.actormesh.runtime.context;

import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.tracing.MeshSpan;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request for which a piece of the application's code runs: a handler, or a continuation such
 * as a callback or the handler of a piped result. A scope is immutable, and may run on any thread.
 *
 * <p>Code in a scope can run the work of other requests, by unstashing their messages or by
 * completing their futures. That work sees no context rather than the wrong one.
 */
public final class WorkScope implements AmbientContext.Guard {
  /** The scope of work that belongs to no request. */
  public static final WorkScope NONE = new WorkScope(null, null, false, false, true);

  /** The distance of a deadline that no longer applies, about 70 years. */
  static final long NO_DEADLINE_NANOS = Long.MAX_VALUE / 4;

  private final @Nullable RequestOrigin origin;
  private final @Nullable String service;
  private final boolean continuation;
  private final boolean mayRunOthers;
  private final boolean logsRequest;
  private final AmbientContext.Frame frame;

  private WorkScope(
      @Nullable RequestOrigin origin,
      @Nullable String service,
      boolean continuation,
      boolean mayRunOthers,
      boolean logsRequest) {
    this.origin = origin;
    this.service = service;
    this.continuation = continuation;
    this.mayRunOthers = mayRunOthers;
    this.logsRequest = logsRequest;
    CallContext context = origin == null ? null : origin.context();
    // The framework owns the MDC of its threads, on which a callback may run.
    CallContext logged = context == null || OutsideRequest.isOutside(context) ? null : context;
    this.frame =
        new AmbientContext.Frame(
            context, this, logged == null || logsRequest ? logged : anonymous(logged));
  }

  /**
   * Returns the scope of a request's own handler.
   *
   * @param mayRunOthers whether any callback on the stack may belong to another request. It is
   *     false for the executor of a route, whose tasks are callbacks of its request
   */
  public static WorkScope handling(RequestOrigin origin, boolean mayRunOthers) {
    return new WorkScope(origin, null, false, mayRunOthers, true);
  }

  /** Returns the scope of work that continues a request after its handler has returned. */
  public static WorkScope continuing(RequestOrigin origin) {
    return new WorkScope(origin, null, true, true, true);
  }

  /** Returns the scope of a message to a service's actor whose request is unknown. */
  public static WorkScope unknown(String service) {
    return new WorkScope(null, service, false, false, true);
  }

  /**
   * Returns a copy that keeps the request ID and the trace ID out of the MDC. Unlike the context,
   * the MDC cannot be hidden from a message that the actor unstashes.
   */
  public WorkScope withoutRequestInLogs() {
    return new WorkScope(origin, service, continuation, mayRunOthers, false);
  }

  /** Returns the scope in which later work continues the current thread's request. */
  public static WorkScope capture() {
    return capture(false);
  }

  /** Returns the result of {@link #capture}, but distrusts every callback even in a route. */
  public static WorkScope captureVerified() {
    return capture(true);
  }

  private static WorkScope capture(boolean verify) {
    CallContext context = AmbientContext.unguarded();
    if (context == null) {
      OutsideRequest request = verify ? null : Framework.outsideRequest();
      return request == null ? NONE : continuing(request);
    }
    if (!(AmbientContext.guard() instanceof WorkScope scope && scope.owns(context))) {
      return verify ? NONE : continuing(() -> context);
    }
    if (scope.origin == null || (verify ? ScopeStack.runsOtherWork() : scope.runsOtherWork())) {
      return unknown(context.service());
    }
    return scope.continuation && scope.logsRequest ? scope : continuing(scope.origin);
  }

  /** Returns the innermost scope of the current thread, or null if there is none. */
  public static @Nullable WorkScope current() {
    return AmbientContext.guard() instanceof WorkScope scope ? scope : null;
  }

  /** Returns the request, or null if there is none or it is unknown. */
  public @Nullable RequestOrigin origin() {
    return origin;
  }

  /** Returns the service in which this scope's work runs, or null if it belongs to none. */
  public @Nullable String service() {
    return origin == null ? service : origin.context().service();
  }

  /** Runs a task with this scope's context, user, MDC entries and span, and returns its result. */
  public <R extends @Nullable Object> R call(Supplier<R> task) {
    Framework framework = Framework.installed();
    Runnable unbind = framework == null ? null : framework.bind(origin);
    AmbientContext.Frame outer = AmbientContext.swap(frame);
    try {
      MeshSpan span = origin == null || !logsRequest ? null : origin.span();
      return span == null ? ScopeStack.enter(task) : span.runInScope(() -> ScopeStack.enter(task));
    } finally {
      var unused = AmbientContext.swap(outer);
      if (unbind != null) {
        unbind.run();
      }
    }
  }

  /** Runs a task like {@link #call}. */
  public void run(Runnable task) {
    var unused =
        call(
            () -> {
              task.run();
              return this;
            });
  }

  @Override
  public @Nullable CallContext check(CallContext context) {
    if (origin == null || !owns(context)) {
      return context;
    }
    if (runsOtherWork()) {
      return null;
    }
    boolean applies = !origin.isAnswered() && (!continuation || origin.isAwaited());
    return applies ? context : withoutDeadline(context);
  }

  private boolean runsOtherWork() {
    return mayRunOthers ? ScopeStack.runsOtherWork() : ScopeStack.runsCallbackOfApplication();
  }

  /** Returns whether a context is this scope's, and not one that was entered within it. */
  @SuppressWarnings("ReferenceEquality") // An equal context may belong to another request.
  private boolean owns(CallContext context) {
    return origin != null && origin.context() == context;
  }

  private static CallContext withoutDeadline(CallContext call) {
    return new CallContext(
        call.service(),
        call.operation(),
        call.caller(),
        call.priority(),
        call.deadlineNanos() + NO_DEADLINE_NANOS,
        1,
        call.trace(),
        call.identity(),
        call.baggage(),
        call.delivery(),
        call.inherited());
  }

  private static CallContext anonymous(CallContext call) {
    return new CallContext(
        call.service(),
        call.operation(),
        call.caller(),
        call.priority(),
        call.deadlineNanos(),
        call.attempt(),
        null,
        null,
        call.baggage());
  }
}
