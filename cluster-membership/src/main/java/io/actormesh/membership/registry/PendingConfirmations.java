package io.actormesh.membership.registry;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeId;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The changes to this node's entry that are waiting for confirmation by all reachable members.
 * Accessed only by the {@link RegistryKeeper} actor; the futures complete on the callback executor.
 */
final class PendingConfirmations {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(PendingConfirmations.class);

  private final NodeId self;
  private final EntryAcks acks;
  private final Executor callbacks;
  private final List<PendingChange> waiting = new ArrayList<>();
  private long lastLoggedRevision;

  PendingConfirmations(NodeId self, EntryAcks acks, Executor callbacks) {
    this.self = self;
    this.acks = acks;
    this.callbacks = callbacks;
  }

  void await(PendingChange pending) {
    waiting.add(pending);
  }

  /** Completes the changes that every peer has acknowledged. */
  void completeConfirmed(Instant now) {
    waiting.removeIf(pending -> tryComplete(pending, now));
  }

  /**
   * Stops waiting for peers to confirm the given revision of this node's registry entry. The future
   * of each change with that revision completes normally, with a result that lists the peers that
   * have not confirmed the revision.
   */
  void onTimeout(long revision) {
    waiting.removeIf(pending -> pending.revision() == revision && completeUnconfirmed(pending));
  }

  private boolean tryComplete(PendingChange pending, Instant now) {
    if (!acks.unacknowledged(pending.revision()).isEmpty()) {
      return false;
    }
    Set<NodeId> confirmedBy = confirmedBy(pending);
    if (pending.revision() > lastLoggedRevision) { // Log only once per revision.
      lastLoggedRevision = pending.revision();
      LOG.debug(
          "Registry entry of {} confirmed at revision {} in {} ms by {} nodes",
          self,
          pending.revision(),
          Math.max(0, Duration.between(pending.since(), now).toMillis()),
          confirmedBy.size());
    }
    complete(pending, new EntryConfirmation(confirmedBy, Set.of()));
    return true;
  }

  private boolean completeUnconfirmed(PendingChange pending) {
    Set<NodeId> unconfirmed = acks.unacknowledged(pending.revision());
    LOG.warn(
        "Timed out waiting for confirmation of the registry entry of {} at revision {} from {};"
            + " resending until they confirm",
        self,
        pending.revision(),
        unconfirmed);
    complete(pending, new EntryConfirmation(confirmedBy(pending), unconfirmed));
    return true;
  }

  private Set<NodeId> confirmedBy(PendingChange pending) {
    Set<NodeId> confirmedBy = new HashSet<>(acks.acknowledged(pending.revision()));
    confirmedBy.add(self);
    return confirmedBy;
  }

  private void complete(PendingChange pending, EntryConfirmation confirmation) {
    pending.confirmed().completeAsync(() -> confirmation, callbacks);
  }
}
