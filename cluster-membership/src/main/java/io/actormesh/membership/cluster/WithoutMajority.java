package io.actormesh.membership.cluster;

/** The values of {@code actormesh.cluster.without-majority}. */
public enum WithoutMajority {
  /** The node keeps serving, unless its application runs Pekko singletons or shards. */
  AUTO,
  SERVE,
  EXIT;

  /** The key of the effective value in the actor system's configuration. It is not a setting. */
  static final String KEY = "actormesh.cluster.lease.without-majority";
}
