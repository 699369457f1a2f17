package io.actormesh.runtime.context;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.TracingAgent;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request for which a piece of the application's code runs: a handler, or a continuation such
 * as a callback or the handler of a piped result. A scope is immutable, and may run on any thread.
 *
 * <p>Code in a scope can run the work of other requests, by unstashing their messages or by
 * completing their futures. An ambient scope hides its context from the work that it recognizes on
 * the stack. An explicit scope always hides it.
 */
public final class WorkScope implements AmbientContext.Guard {
  /** The scope of work that belongs to no request. */
  public static final WorkScope NONE =
      new WorkScope(null, null, false, Inheritance.VERIFIED, true, null);

  /** The distance of a deadline that no longer applies, about 70 years. */
  static final long NO_DEADLINE_NANOS = Long.MAX_VALUE / 4;

  /** The values that the code in a scope inherits, besides the MDC and the span. */
  private enum Inheritance {
    /** The context, unless the stack shows work that may belong to another request. */
    VERIFIED,
    /** The same, but the tasks of a route's executor count as callbacks of its request. */
    TRUSTING,
    FRAMEWORK_USER,
    NONE;

    static Inheritance of(boolean explicit) {
      return explicit ? NONE : VERIFIED;
    }
  }

  private final @Nullable RequestOrigin origin;
  private final @Nullable String service;
  private final boolean continuation;
  private final Inheritance inheritance;

  /** The message whose handler runs in this scope, or null. */
  private final @Nullable Object message;

  private final boolean logsRequest;
  private final AmbientContext.Frame frame;

  private WorkScope(
      @Nullable RequestOrigin origin,
      @Nullable String service,
      boolean continuation,
      Inheritance inheritance,
      boolean logsRequest,
      @Nullable Object message) {
    this.origin = origin;
    this.service = service;
    this.continuation = continuation;
    this.inheritance = inheritance;
    this.message = message;
    this.logsRequest = logsRequest;
    CallContext context = origin == null ? null : origin.context();
    // The framework owns the MDC of its threads, on which a callback may run.
    CallContext logged = context == null || OutsideRequest.isOutside(context) ? null : context;
    this.frame =
        new AmbientContext.Frame(
            context, this, logged == null || logsRequest ? logged : anonymous(logged));
  }

  /** Returns the scope of a request's own handler, whose message is null for a route. */
  public static WorkScope handling(
      RequestOrigin origin, @Nullable Object message, boolean explicit) {
    Inheritance ambient = message == null ? Inheritance.TRUSTING : Inheritance.VERIFIED;
    return new WorkScope(origin, null, false, explicit ? Inheritance.NONE : ambient, true, message);
  }

  /** Returns the scope of work that continues a request after its handler has returned. */
  public static WorkScope continuing(RequestOrigin origin, boolean explicit) {
    return new WorkScope(origin, null, true, Inheritance.of(explicit), true, null);
  }

  /** Returns the scope of a message to a service's actor whose request is unknown. */
  public static WorkScope unknown(String service, boolean explicit) {
    return new WorkScope(null, service, false, Inheritance.of(explicit), true, null);
  }

  /** Returns an explicit scope in which the request's user is the framework's user. */
  public static WorkScope runningAs(@Nullable RequestOrigin origin) {
    return new WorkScope(origin, null, true, Inheritance.FRAMEWORK_USER, true, null);
  }

  /**
   * Returns a copy that keeps the request ID and the trace ID out of the MDC. Unlike the context,
   * the MDC cannot be hidden from a message that the actor unstashes.
   */
  public WorkScope withoutRequestInLogs() {
    return new WorkScope(origin, service, continuation, inheritance, false, message);
  }

  /**
   * Returns the scope in which later work continues the current thread's request.
   *
   * @param explicit the mode for a thread that is in no scope of a request or a service
   */
  public static WorkScope capture(boolean explicit) {
    return capture(false, explicit);
  }

  /** Returns the result of {@link #capture}, but distrusts every callback even in a route. */
  public static WorkScope captureVerified() {
    return capture(true, false);
  }

  private static WorkScope capture(boolean verify, boolean explicit) {
    CallContext context = AmbientContext.unguarded();
    WorkScope scope = current();
    if (context == null) {
      OutsideRequest request = verify ? null : Framework.outsideRequest();
      if (request != null) {
        return continuing(request, explicit);
      }
      return scope != null && scope.isExplicit() && scope.origin == null ? scope : NONE;
    }
    if (scope == null || !scope.owns(context)) {
      return verify ? NONE : continuing(() -> context, explicit);
    }
    if (!scope.isExplicit() && (verify ? ScopeStack.runsOtherWork() : scope.runsOtherWork())) {
      return unknown(context.service(), false);
    }
    return scope.continuation && scope.logsRequest && !scope.grantsUser()
        ? scope
        : continuing(requireNonNull(scope.origin), scope.isExplicit());
  }

  /** Returns whether only bindings count, so that this scope serves only for logs and traces. */
  public boolean isExplicit() {
    return inheritance == Inheritance.NONE || grantsUser();
  }

  /** Returns whether the application has chosen this scope's user for its framework. */
  public boolean grantsUser() {
    return inheritance == Inheritance.FRAMEWORK_USER;
  }

  /** Returns the request if this is the scope of the given message's handler, or else null. */
  public @Nullable RequestOrigin originOf(Object handled) {
    return isHandling(handled) && !continuation ? origin : null;
  }

  /** Returns whether this is the scope of the given message's handler. */
  @SuppressWarnings("ReferenceEquality") // An equal message may belong to another request.
  public boolean isHandling(Object handled) {
    return handled == message;
  }

  /** Returns a copy for the handler of a message that is not a call. */
  public WorkScope forMessage(Object handled) {
    return new WorkScope(origin, service, continuation, inheritance, logsRequest, handled);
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
    Runnable unbind =
        framework == null ? null : framework.bind(inheritance == Inheritance.NONE ? null : origin);
    AmbientContext.Frame outer = AmbientContext.swap(frame);
    try {
      MeshSpan span = origin == null || !logsRequest ? null : origin.span();
      if (span == null && TracingAgent.isActive() && service == null) {
        // The agent's context follows mailboxes and workers, which serve many requests.
        return TracingAgent.runIn(
            origin == null || !logsRequest ? null : origin.context().trace(),
            () -> ScopeStack.enter(task));
      }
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
    if (isExplicit() || runsOtherWork()) {
      return null;
    }
    boolean applies = !origin.isAnswered() && (!continuation || origin.isAwaited());
    return applies ? context : withoutDeadline(context);
  }

  @Override
  public void beforeApplicationReads() {
    if (isExplicit()) {
      throw new IllegalStateException(
          "CallContext.current() is not available with context = explicit, because the thread may be"
              + " working for another request. Write MeshRequest.of(replyTo).context(). See docs/reference/request-context.md");
    }
  }

  private boolean runsOtherWork() {
    return inheritance == Inheritance.VERIFIED
        ? ScopeStack.runsOtherWork()
        : ScopeStack.runsCallbackOfApplication();
  }

  /** Returns whether a context is this scope's, and not one that was entered within it. */
  @SuppressWarnings("ReferenceEquality") // An equal context may belong to another request.
  private boolean owns(CallContext context) {
    return origin != null && origin.context() == context;
  }

  /** Returns a copy of a context whose deadline is in the distant future. */
  public static CallContext withoutDeadline(CallContext call) {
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
        call.inherited().withChain(call.inherited().chain().detached()),
        call.nestedCalls());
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
