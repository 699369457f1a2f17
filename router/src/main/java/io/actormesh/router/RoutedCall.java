package io.actormesh.router;

import java.util.Collection;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a call that routing may depend on. The accessors are cheap and do not allocate,
 * except to box a primitive argument.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface RoutedCall {

  /** Returns the time of the routing decision, on the node's monotonic clock. */
  long nowNanos();

  /**
   * Returns whether the call has already been attempted on the endpoint. Such an endpoint must not
   * be picked again.
   */
  boolean tried(Endpoint endpoint);

  /**
   * Returns the hash of the routing key configured in the service's policy, or 0 if the call has no
   * key. Calls with equal keys are routed identically.
   */
  long key();

  /** Returns the name of the called operation, or an empty string if it is unknown. */
  default String operation() {
    return "";
  }

  /** Returns the name of the calling service or node, or an empty string if it is unknown. */
  default String caller() {
    return "";
  }

  /** Returns the identity on whose behalf the call is made, or null if there is none. */
  default @Nullable String identity() {
    return null;
  }

  /**
   * Returns the value of a call header, such as an HTTP request header, or null if the header is
   * absent.
   *
   * @param name the header name in lower case
   */
  default @Nullable String header(String name) {
    return null;
  }

  /**
   * Returns all names for which {@link #header} may have a value, in lower case, or null if they
   * are unknown. This method allocates.
   */
  default @Nullable Collection<String> headerNames() {
    return null;
  }

  /**
   * Returns the value of a message field, such as a string, number, boolean or enum constant.
   * Returns null if the value is absent or the operation has no such field.
   *
   * @param path the field name, with dots for nested records, as in {@code customer.id}
   */
  default @Nullable Object argument(String path) {
    return null;
  }

  /**
   * Returns the entity key that the caller passed outside the message, or null if there is none.
   */
  default @Nullable String entityKey() {
    return null;
  }

  /**
   * Returns the key of the target entity, whether it is in the message or was passed outside it.
   * Returns null if the call has no entity key.
   */
  default @Nullable Object resolveEntityKey() {
    return entityKey();
  }

  /**
   * Returns whether the calling node belongs to the given node group.
   *
   * @param group a group name, or a label and its value such as {@code zone:eu-1}
   */
  default boolean from(String group) {
    return false;
  }

  /**
   * Returns the predicate behind {@link #from}, or null if there is none. Equal predicates always
   * give the same results, so the results may be cached.
   */
  default @Nullable Predicate<String> fixedGroups() {
    return null;
  }

  /** Returns the value that identifies the client's session, or 0 if the call has no session. */
  default long session() {
    return 0;
  }

  /**
   * Returns the {@link EndpointId#hash()} of the endpoint to which the call's session is bound, or
   * 0 if the session is unbound.
   */
  default long bound() {
    return 0;
  }

  /**
   * Returns whether the call can be retried on another endpoint regardless of the outcome of this
   * attempt. Such calls are preferred for probing ejected endpoints.
   */
  default boolean repeatable() {
    return false;
  }

  /** Returns whether the request or the reply is a stream. */
  default boolean hasStreams() {
    return false;
  }

  /** Receives the reason for which the call does or does not stay on its node. */
  default void onNodeDecision(NodeDecision decision) {}

  /** Returns whether the call may be sent to another cluster. */
  default boolean mayLeaveCluster() {
    return false;
  }

  /**
   * Creates a call that has no attributes and no previous attempts, and that is routed at the given
   * time.
   */
  static RoutedCall at(long nowNanos) {
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return nowNanos;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return false;
      }

      @Override
      public long key() {
        return 0;
      }
    };
  }
}
