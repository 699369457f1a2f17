package io.actormesh.runtime.policy;

import io.actormesh.runtime.contract.ServiceContract;

/** Provides the published policies to the call path. Thread-safe. */
public interface Policies {

  /**
   * Returns the holder of a service's current policy. Keep the holder and read it for each call:
   * {@link PublishedPolicy#current()} is a single volatile read.
   */
  PublishedPolicy of(String service);

  /** Applies the defaults of a contract for which this node has created a client. */
  default void registerClient(ServiceContract<?> contract) {}

  /**
   * Returns whether a setting, a contract or an operator has chosen the deadline of an operation.
   */
  default boolean hasConfiguredDeadline(String service, String operation) {
    return true;
  }
}
