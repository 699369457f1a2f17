package io.actormesh.runtime.policy;

/** The threads that run a service's instances. */
public enum ExecutionModel {
  /**
   * A thread pool that all services share, sized to the number of CPU cores. Safe for handlers that
   * are CPU-intensive or block occasionally.
   */
  DISPATCHER,
  /**
   * A thread pool for this service alone, with at most {@link ServicePolicy#blockingThreads}
   * threads. Use this for handlers that block, for example on JDBC or file I/O.
   */
  BLOCKING
}
