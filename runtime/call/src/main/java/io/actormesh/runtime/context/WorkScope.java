package io.actormesh.runtime.context;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.TracingAgent;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request for which a piece of the application's code runs: a handler, or a continuation such
 * as a callback or the handler of a piped result. A scope is immutable, and may run on any thread.
 *
 * <p>A scope provides the MDC and the current span. A call never takes its user or its deadline
 * from a scope, because code in a scope can run the work of other requests, for example by
 * unstashing their messages or by completing their futures.
 */
public final class WorkScope {
  /** The scope of work that belongs to no request. */
  public static final WorkScope NONE = new WorkScope(null, null, Kind.HANDLER, true, null);

  /** The distance of a deadline that no longer applies, about 70 years. */
  static final long NO_DEADLINE_NANOS = Long.MAX_VALUE / 4;

  private static final ThreadLocal<@Nullable WorkScope> CURRENT = new ThreadLocal<>();

  private enum Kind {
    HANDLER,
    CONTINUATION,
    /** A continuation in which the request's user is also the framework's user. */
    RUN_AS
  }

  private final @Nullable RequestOrigin origin;
  private final @Nullable String service;
  private final Kind kind;

  /** The message whose handler runs in this scope, or null. */
  private final @Nullable Object message;

  private final boolean logsRequest;

  /** The context whose entries are in the MDC, or null. */
  private final @Nullable CallContext logged;

  private WorkScope(
      @Nullable RequestOrigin origin,
      @Nullable String service,
      Kind kind,
      boolean logsRequest,
      @Nullable Object message) {
    this.origin = origin;
    this.service = service;
    this.kind = kind;
    this.message = message;
    this.logsRequest = logsRequest;
    CallContext context = origin == null ? null : origin.context();
    // The framework owns the MDC of its threads, on which a callback may run.
    if (context == null || OutsideRequest.isOutside(context)) {
      this.logged = null;
    } else {
      this.logged = logsRequest ? context : anonymous(context);
    }
  }

  /** Returns the scope of a request's own handler, whose message is null for a route. */
  public static WorkScope handling(RequestOrigin origin, @Nullable Object message) {
    return new WorkScope(origin, null, Kind.HANDLER, true, message);
  }

  /** Returns the scope of work that continues a request outside of its handler. */
  public static WorkScope continuing(RequestOrigin origin) {
    return new WorkScope(origin, null, Kind.CONTINUATION, true, null);
  }

  /** Returns the scope of a delivery's handler, which keeps the span of the current scope. */
  public static WorkScope delivering(CallContext context) {
    WorkScope outer = current();
    return delivering(context, outer == null || outer.origin == null ? null : outer.origin.span());
  }

  /** Returns the scope of a delivery's handler. The context must have a delivery. */
  public static WorkScope delivering(CallContext context, @Nullable MeshSpan span) {
    return continuing(new DeliveryOrigin(context, span));
  }

  /** Returns the scope of a message to a service's actor whose request is unknown. */
  public static WorkScope unknown(String service) {
    return new WorkScope(null, service, Kind.HANDLER, true, null);
  }

  /** Returns a scope in which the request's user is the framework's user. */
  public static WorkScope runningAs(@Nullable RequestOrigin origin) {
    return new WorkScope(origin, null, Kind.RUN_AS, true, null);
  }

  /**
   * Returns a copy that keeps the request ID and the trace ID out of the MDC, where they would
   * apply to the messages that the actor unstashes.
   */
  public WorkScope withoutRequestInLogs() {
    return new WorkScope(origin, service, kind, false, message);
  }

  /** Returns a copy for the handler of a message that is not a call. */
  public WorkScope forMessage(Object handled) {
    return new WorkScope(origin, service, kind, logsRequest, handled);
  }

  /** Returns the innermost scope of the current thread, or null if there is none. */
  public static @Nullable WorkScope current() {
    return CURRENT.get();
  }

  /** Returns the context of the current thread's request, which serves only logs and traces. */
  public static @Nullable CallContext currentContext() {
    WorkScope scope = current();
    return scope == null || scope.origin == null ? null : scope.origin.context();
  }

  /** Returns the scope in which later work continues the current thread's request. */
  public static WorkScope capture() {
    WorkScope scope = current();
    if (scope != null) {
      return scope.continuation();
    }
    OutsideRequest request = Framework.outsideRequest();
    return request == null ? NONE : continuing(request);
  }

  /** Returns the scope in which later work continues this one. */
  public WorkScope continuation() {
    if (origin == null) {
      return kind == Kind.RUN_AS ? NONE : this;
    }
    return kind == Kind.CONTINUATION && logsRequest ? this : continuing(origin);
  }

  /** Returns whether the application has chosen this scope's user for its framework. */
  public boolean grantsUser() {
    return kind == Kind.RUN_AS;
  }

  /** Returns the request if this is the scope of the given message's handler, or else null. */
  public @Nullable RequestOrigin originOf(Object handled) {
    return isHandling(handled) && kind == Kind.HANDLER ? origin : null;
  }

  /** Returns whether this is the scope of the given message's handler. */
  @SuppressWarnings("ReferenceEquality") // An equal message may belong to another request.
  public boolean isHandling(Object handled) {
    return handled == message;
  }

  /** Returns the request, or null if there is none or it is unknown. */
  public @Nullable RequestOrigin origin() {
    return origin;
  }

  /** Returns the service in which this scope's work runs, or null if it belongs to none. */
  public @Nullable String service() {
    return origin == null ? service : origin.context().service();
  }

  /** Runs a task with this scope's MDC entries and span, and returns its result. */
  public <R extends @Nullable Object> R call(Supplier<R> task) {
    Framework framework = Framework.installed();
    Runnable unbind = framework == null ? null : framework.bind(grantsUser() ? origin : null);
    WorkScope outer = current();
    switchScope(outer, this);
    try {
      MeshSpan span = origin == null || !logsRequest ? null : origin.span();
      if (span == null && TracingAgent.isActive() && service == null) {
        // The agent's context follows mailboxes and workers, which serve many requests.
        return TracingAgent.runIn(
            origin == null || !logsRequest ? null : origin.context().trace(), task);
      }
      return span == null ? task.get() : span.runInScope(task);
    } finally {
      switchScope(this, outer);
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

  @SuppressWarnings("ReferenceEquality") // The comparison only saves work.
  private static void switchScope(@Nullable WorkScope from, @Nullable WorkScope to) {
    // Unlike remove(), storing null keeps the thread's entry for the next scope.
    CURRENT.set(to);
    CallContext oldEntries = from == null ? null : from.logged;
    CallContext newEntries = to == null ? null : to.logged;
    if (oldEntries != newEntries) {
      LogContext.replace(oldEntries, newEntries);
    }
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
