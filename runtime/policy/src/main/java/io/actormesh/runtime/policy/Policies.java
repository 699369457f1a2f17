package io.actormesh.runtime.policy;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;

/** Provides the published policies to the call path. Thread-safe. */
public interface Policies {

  /**
   * Returns the holder of a service's current policy. Keep the holder and read it for each call:
   * {@link PublishedPolicy#current()} is a single volatile read.
   */
  PublishedPolicy of(String service);

  /**
   * Returns the routes of an operation on this node's ingress, such as {@code GET /orders/{id}}.
   * They do not change after the node has started.
   */
  default List<String> routesOf(String service, String operation) {
    return List.of();
  }

  /** Applies the defaults of a contract for which this node has created a client. */
  default void registerClient(ServiceContract<?> contract) {}

  /**
   * Returns whether a setting, a contract or an operator has chosen the deadline of an operation.
   */
  default boolean hasConfiguredDeadline(String service, String operation) {
    return true;
  }
}
