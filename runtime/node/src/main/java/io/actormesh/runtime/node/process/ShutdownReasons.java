package io.actormesh.runtime.node.process;

import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * The shutdown reasons with their own exit settings. Pekko selects those by the class of the
 * reason.
 */
public final class ShutdownReasons {

  private ShutdownReasons() {}

  /** The shutdown reason of a node that joined the cluster and then failed to start. */
  public enum FailedStart implements CoordinatedShutdown.Reason {
    INSTANCE
  }

  /** The shutdown reason of a node that is closed by its application. The JVM keeps running. */
  public enum Closed implements CoordinatedShutdown.Reason {
    CLOSED
  }

  /** The shutdown reason of a node whose guardian has thrown an exception. */
  public enum GuardianFailed implements CoordinatedShutdown.Reason {
    GUARDIAN_FAILED
  }

  /** The shutdown reason of a running node that cannot use the database of the other hosts. */
  public enum DatabaseRejected implements CoordinatedShutdown.Reason {
    DATABASE_REJECTED
  }

  /**
   * The shutdown reason of a node that served without a majority, and then failed to start the
   * rest.
   */
  public enum LateStartFailed implements CoordinatedShutdown.Reason {
    LATE_START_FAILED
  }
}
