package io.actormesh.membership.cluster;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.known.DirectoryLock;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Holds a node's {@link DirectoryLock} until its actor system terminates, and reports the former
 * holders to the lease. It works in the background, because a node also starts on a hanging disk.
 */
record DirectoryHolder(ActorSystem<?> system, Path directory, NodeId self, MajorityLease lease) {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(DirectoryHolder.class);

  /** The interval between attempts while the previous process is still shutting down. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  void start() {
    schedule(Duration.ZERO);
  }

  private void schedule(Duration delay) {
    try {
      var unused =
          system
              .scheduler()
              .scheduleOnce(
                  delay, this::acquire, system.dispatchers().lookup(DispatcherSelector.blocking()));
    } catch (IllegalStateException terminated) {
      // The node has stopped, and no longer needs the lock.
    }
  }

  private void acquire() {
    try {
      DirectoryLock.tryAcquire(directory, self)
          .ifPresentOrElse(this::hold, () -> schedule(RETRY_INTERVAL));
    } catch (IOException e) {
      LOG.warn(
          "Failed to lock the directory {}: {}. After a crash of all nodes, this node's successor"
              + " has to wait for its lease to expire",
          directory,
          e.toString());
    }
  }

  private void hold(DirectoryLock lock) {
    lease.onPredecessors(lock.predecessors());
    var unused = system.getWhenTerminated().thenRun(() -> release(lock));
  }

  private void release(DirectoryLock lock) {
    try {
      lock.close();
    } catch (IOException e) {
      LOG.debug("Failed to unlock the directory", e);
    }
  }
}
