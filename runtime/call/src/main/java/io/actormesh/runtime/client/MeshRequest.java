package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.StubbedRequests;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.host.instance.ReplyRef;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A request as a value. The calls of a client that is {@linkplain ServiceClient#forRequest bound}
 * to it have its identity, authorities, deadline, priority, baggage, trace and request ID, on any
 * thread and at any time. The deadline ends with the reply. A request is thread-safe, and valid
 * only in its own JVM.
 *
 * <p>A handler obtains its request with {@link #of}, a Pekko HTTP route with {@code
 * RouteContext.withRequest}, and a Spring controller as a parameter of this type.
 */
public final class MeshRequest {
  private static final MeshRequest NONE = new MeshRequest(() -> null, true, null);

  private final Supplier<@Nullable RequestOrigin> origin;
  private final boolean hasDeadline;

  /** The reply reference or the message whose request is unknown, as in a unit test, or null. */
  private final @Nullable Object unknown;

  private MeshRequest(
      Supplier<@Nullable RequestOrigin> origin, boolean hasDeadline, @Nullable Object unknown) {
    this.origin = origin;
    this.hasDeadline = hasDeadline;
    this.unknown = unknown;
  }

  /**
   * Returns the request of a reply reference. If the reference belongs to no call, as in a command
   * from a timer, bound clients call {@linkplain ServiceClient#asService as the service}. Clients
   * reject the reference of a call that another process has received.
   */
  public static MeshRequest of(ActorRef<?> replyTo) {
    if (ReplyRef.toClassic(requireNonNull(replyTo, "replyTo")) instanceof ReplyRef local) {
      return from(local::call);
    }
    return StubbedRequests.contextOf(replyTo)
        .map(MeshRequest::ofContext)
        .orElseGet(() -> new MeshRequest(() -> null, true, replyTo));
  }

  /**
   * Returns the request of a one-way message. Call this method when the handler first receives the
   * message, and keep the result with any work that you defer. The result is {@link #none} if the
   * message is not a call, but comes from a timer or another actor. Outside of a service, only the
   * test kit's stubbed clients accept the result.
   *
   * <p>The message is recognized by its object identity, so two deliveries of one enum constant
   * cannot be told apart.
   *
   * @throws IllegalArgumentException if a service passes any other object, such as a message that
   *     it has stashed
   */
  public static MeshRequest ofMessage(Object message) {
    requireNonNull(message, "message");
    WorkScope scope = WorkScope.current();
    RequestOrigin handled = scope == null ? null : scope.originOf(message);
    if (scope != null && handled == null && scope.isHandling(message)) {
      return NONE;
    }
    // No caller waits for a one-way message.
    MeshRequest request =
        new MeshRequest(
            () -> handled,
            handled != null && handled.isAwaited(),
            handled == null ? message : null);
    if (scope != null && !Objects.requireNonNullElse(scope.service(), "").isEmpty()) {
      request.requireKnown();
    }
    return request;
  }

  /** Returns the value for work that belongs to no request; see {@link ServiceClient#asService}. */
  public static MeshRequest none() {
    return NONE;
  }

  /**
   * Returns a request whose deadline can change, or none while the supplier returns null.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static MeshRequest from(Supplier<@Nullable RequestOrigin> origin) {
    return new MeshRequest(origin, true, null);
  }

  /**
   * Returns the request with a given context.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static MeshRequest ofContext(CallContext context) {
    RequestOrigin fixed = () -> context;
    return from(() -> fixed);
  }

  /**
   * Returns the identity, deadline and baggage, or an empty value if the request is unknown. Once
   * the service has replied, the {@code deadlineNanos()} of the context is decades away.
   */
  public Optional<CallContext> context() {
    return Optional.ofNullable(contextOf(origin()));
  }

  /** Returns the same request for work that outlives it. Each call then has its own deadline. */
  public MeshRequest withoutDeadline() {
    return new MeshRequest(origin, false, unknown);
  }

  /**
   * Runs a task on this thread with the request's user as Spring Security's user, for example to
   * call a method with {@code @PreAuthorize}. The task's calls need a bound client, and its
   * callbacks do not keep the user.
   */
  public <T extends @Nullable Object> T runAs(Supplier<T> task) {
    return WorkScope.runningAs(origin()).call(task);
  }

  /** Returns whether the caller has stopped waiting, unless the work is meant to outlive it. */
  boolean isAbandoned() {
    RequestOrigin current = hasDeadline ? origin() : null;
    return current != null && current.isAbandoned();
  }

  @Nullable RequestOrigin origin() {
    return origin.get();
  }

  @Nullable CallContext contextOf(@Nullable RequestOrigin current) {
    if (current == null) {
      return null;
    }
    return hasDeadline && !current.isAnswered()
        ? current.context()
        : WorkScope.withoutDeadline(current.context());
  }

  /** Returns this request, or the one that a stubbed client assumes for an unknown one. */
  MeshRequest orAssumed(Function<ActorRef<?>, Optional<CallContext>> assumption) {
    return unknown == null
        ? this
        : assumption
            .apply(unknown instanceof ActorRef<?> replyTo ? replyTo : PlaceholderRef.INSTANCE)
            .map(MeshRequest::ofContext)
            .orElse(this);
  }

  void requireKnown() {
    if (unknown instanceof ActorRef<?> replyTo) {
      // The user of such a call is unknown here, and must not silently become the service.
      if (ReplyRef.hasCallPath(replyTo)) {
        throw new IllegalArgumentException(
            "replyTo: "
                + unknown
                + " belongs to a call that another node has received (expected: the reply ref of a call on this node). Call this service through a client instead of forwarding the message, or use asService()");
      }
    } else if (unknown != null) {
      throw new IllegalArgumentException(
          "message: "
              + unknown.getClass().getName()
              + " (expected: the message that the handler has just received through this mesh). Call MeshRequest.ofMessage before you stash or defer the message, and keep the result");
    }
  }
}
