package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.context.OutsideRequest;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.stream.RequestStreams;
import io.actormesh.runtime.tracing.Tracing;
import java.time.Duration;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Resolves the deadline, priority, caller and trace context of calls. */
final class CallSettingsResolver {

  private final ClientEnvironment environment;

  CallSettingsResolver(ClientEnvironment environment) {
    this.environment = environment;
  }

  CallSettings resolve(
      ServicePolicy service,
      OperationPolicy operationPolicy,
      CallDefaults source,
      CallOptions options) {
    MeshRequest bound = source.binding().request();
    RequestOrigin origin = bound == null ? null : bound.origin();
    CallContext context = bound == null ? options.parent() : bound.contextOf(origin);
    RequestScope request = origin instanceof RequestScope route ? route : null;
    CallContext parentCall = context == null || OutsideRequest.isOutside(context) ? null : context;
    // Without a priority from the HTTP client, the operation's priority applies.
    CallContext prioritySource = request == null || request.hasPriority() ? parentCall : null;
    long now = environment.node().timers().nowNanos();
    return new CallSettings(
        caller(parentCall, source, options),
        priority(prioritySource, source, options, operationPolicy),
        now,
        deadline(now, context, source, options, operationPolicy),
        trace(context, source, options),
        identity(context, source, options),
        request == null || options.flow() != 0 ? options.flow() : request.flow(),
        request == null ? options.route() : request.route(),
        request == null && options.route() != null,
        baggage(context, source, options),
        options.session() == null ? source.session() : options.session(),
        earlierAttempts(context, source),
        context,
        service,
        operationPolicy);
  }

  private String caller(@Nullable CallContext context, CallDefaults source, CallOptions options) {
    if (options.caller() != null) {
      return options.caller();
    }
    if (context != null) {
      return context.service().isEmpty() ? context.caller() : context.service();
    }
    return source.owner() == null ? environment.node().name() : source.owner();
  }

  private static Priority priority(
      @Nullable CallContext context,
      CallDefaults source,
      CallOptions options,
      OperationPolicy operationPolicy) {
    if (options.priority() != null) {
      return options.priority();
    }
    if (source.priority() != null) {
      return source.priority();
    }
    return context == null ? operationPolicy.priority() : context.priority();
  }

  private static long deadline(
      long now,
      @Nullable CallContext context,
      CallDefaults source,
      CallOptions options,
      OperationPolicy operationPolicy) {
    Duration requested = options.deadline() == null ? source.deadline() : options.deadline();
    long deadlineNanos =
        now + (requested == null ? operationPolicy.deadline() : requested).toNanos();
    if (context == null || source.detached()) {
      return deadlineNanos;
    }
    // The timestamps are compared by subtraction, because nanosecond timestamps may overflow.
    return context.deadlineNanos() - deadlineNanos < 0 ? context.deadlineNanos() : deadlineNanos;
  }

  /**
   * Returns the rule by which a request stream postpones the policy's deadline. A deadline that the
   * caller or the caller of the parent call has set limits the whole call.
   */
  static UploadTimeout upload(
      Source<Object, NotUsed> stream,
      CallSettings settings,
      CallDefaults source,
      CallOptions options) {
    CallContext parent = settings.parentContext();
    long maxExtensionNanos = UploadTimeout.MAX_NANOS;
    if (options.deadline() != null || source.deadline() != null) {
      maxExtensionNanos = 0;
    } else if (parent != null && !source.detached()) {
      maxExtensionNanos = parent.maxDeadlineNanos() - settings.deadlineNanos();
    }
    return RequestStreams.timeout(
        stream, settings.policy().deadline().toNanos(), maxExtensionNanos);
  }

  /**
   * Returns the number of earlier attempts of the parent call. A detached call does not inherit
   * this count, because it typically performs compensation or cleanup that must be retried
   * independently.
   */
  private static int earlierAttempts(@Nullable CallContext context, CallDefaults source) {
    return context == null || source.detached() ? 0 : context.attempt() - 1;
  }

  private static @Nullable String identity(
      @Nullable CallContext context, CallDefaults source, CallOptions options) {
    if (options.identity() != null) {
      return options.identity();
    }
    if (source.identity() != null) {
      return source.identity();
    }
    return context == null ? null : context.identity();
  }

  private static Baggage baggage(
      @Nullable CallContext context, CallDefaults source, CallOptions options) {
    Baggage explicit = options.baggage().over(source.baggage());
    return context == null ? explicit : explicit.over(context.baggage());
  }

  private @Nullable TraceContext trace(
      @Nullable CallContext context, CallDefaults source, CallOptions options) {
    if (options.trace() != null) {
      return options.trace();
    }
    CallContext traced = source.binding().isNone() ? WorkScope.currentContext() : context;
    if (environment.observation().tracing() != null) {
      return parentTrace(traced, source);
    }
    TraceContext parent = traced == null ? null : traced.trace();
    return parent == null ? null : parent.child(environment.node().random());
  }

  /**
   * Returns the parent trace context to use if tracing is enabled. The tracing layer later creates
   * a child span for the call.
   */
  private static @Nullable TraceContext parentTrace(
      @Nullable CallContext context, CallDefaults source) {
    // A span that the application started while handling the inbound call takes precedence over the
    // span of that call.
    TraceContext current = Tracing.current();
    if (context != null && source.binding().request() != null) {
      current = context.trace() == null ? null : Tracing.currentWithin(context.trace());
    }
    // The span of the thread's request does not apply to a call that is bound to none.
    if (context == null) {
      return WorkScope.currentContext() == null ? current : null;
    }
    return current == null ? context.trace() : current;
  }
}
