package io.actormesh.runtime.call;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The context of a running call. Nested calls, which are made on behalf of this call, inherit
 * values from this context.
 *
 * @param service the name of the called service; empty at the edge of the mesh
 * @param operation the name of the called operation; empty at the edge of the mesh
 * @param caller the name of the calling service or node; empty in the callbacks of a call that a
 *     framework's thread has made, such as that of a Spring controller
 * @param priority the priority of the call under overload
 * @param deadlineNanos the time at which the caller stops waiting, according to this node's {@link
 *     Ticker}
 * @param attempt the attempt number, starting at 1. A nested call continues counting from the
 *     attempt number of its parent call, so a value above 1 means that this call or an upstream
 *     call is a retry
 * @param trace the position of the call in its trace, or null if the call is not traced
 * @param identity the user or client that the ingress authenticated (at most {@value
 *     Identity#MAX_LENGTH} characters), or null if the call is unauthenticated. Nested calls
 *     inherit the identity
 * @param baggage the values propagated with the call, such as request headers that traffic rules
 *     match on. Nested calls inherit the baggage
 * @param inherited an opaque value that holds further values that nested calls inherit, such as the
 *     {@link #requestId}
 * @param nestedCalls an opaque value that holds the state that nested calls share, or null
 */
public record CallContext(
    String service,
    String operation,
    String caller,
    Priority priority,
    long deadlineNanos,
    int attempt,
    @Nullable TraceContext trace,
    @Nullable String identity,
    Baggage baggage,
    InheritedValues inherited,
    @Nullable NestedCalls nestedCalls) {

  /**
   * Creates a context.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CallContext {}

  /**
   * Creates a context whose nested calls belong to a delivery, if one is given.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CallContext(
      String service,
      String operation,
      String caller,
      Priority priority,
      long deadlineNanos,
      int attempt,
      @Nullable TraceContext trace,
      @Nullable String identity,
      Baggage baggage,
      @Nullable DeliveryContext delivery,
      InheritedValues inherited) {
    this(
        service,
        operation,
        caller,
        priority,
        deadlineNanos,
        attempt,
        trace,
        identity,
        baggage,
        inherited,
        delivery == null ? null : new NestedCalls(delivery));
  }

  /** Creates the context of a call that is not part of a delivery. */
  public CallContext(
      String service,
      String operation,
      String caller,
      Priority priority,
      long deadlineNanos,
      int attempt,
      @Nullable TraceContext trace,
      @Nullable String identity,
      Baggage baggage) {
    this(
        service,
        operation,
        caller,
        priority,
        deadlineNanos,
        attempt,
        trace,
        identity,
        baggage,
        InheritedValues.NONE,
        null);
  }

  /**
   * Returns the time at which the caller stops waiting, according to this node's {@link Ticker}. It
   * advances while the service reads a request stream, unless the caller has set the deadline.
   */
  @Override
  public long deadlineNanos() {
    UploadClock upload = nestedCalls == null ? null : nestedCalls.upload();
    return upload == null ? deadlineNanos : upload.deadlineNanos(deadlineNanos);
  }

  /**
   * Returns the latest time to which a request stream can postpone the deadline.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public long maxDeadlineNanos() {
    UploadClock upload = nestedCalls == null ? null : nestedCalls.upload();
    return deadlineNanos + (upload == null ? 0 : upload.maxExtensionNanos());
  }

  /**
   * Returns the ID of the HTTP or gRPC request that led to the call, or null. Nested calls inherit
   * it.
   */
  public @Nullable String requestId() {
    return inherited.requestId();
  }

  /**
   * Returns the roles of the {@link #identity}, without any {@code ROLE_} prefix. Nested calls
   * inherit them.
   */
  public Set<String> roles() {
    return inherited.authorities().roles();
  }

  /**
   * Returns the optional values that nested calls inherit.
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public InheritedValues inherited() {
    return inherited;
  }

  /**
   * Returns the delivery, or null.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public @Nullable DeliveryContext delivery() {
    return nestedCalls == null ? null : nestedCalls.delivery();
  }

  /**
   * Returns the state of the nested calls, or null if it is not tracked.
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public @Nullable NestedCalls nestedCalls() {
    return nestedCalls;
  }
}
