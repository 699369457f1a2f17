package io.actormesh.membership.registry;

import io.actormesh.membership.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks which revision of this node's entry each peer has acknowledged. Accessed only by the
 * {@link RegistryKeeper} actor.
 */
final class EntryAcks {

  private final Map<NodeId, Long> ackedRevision = new HashMap<>();
  private final Map<NodeId, Delivery> deliveries = new HashMap<>();
  private final Duration resendInterval;
  private Set<NodeId> recipients = Set.of();

  /**
   * Creates a tracker with no peers.
   *
   * @param resendInterval the time to wait for an acknowledgment before resending; it doubles with
   *     each resend, up to 16 times the initial value
   */
  EntryAcks(Duration resendInterval) {
    this.resendInterval = resendInterval;
  }

  /**
   * Updates the set of peers.
   *
   * @param members all other members; their acknowledged revisions are retained while they are
   *     unreachable
   * @param reachable the members that can currently receive messages
   */
  void setMembers(Set<NodeId> members, Set<NodeId> reachable) {
    ackedRevision.keySet().retainAll(members);
    deliveries.keySet().retainAll(reachable);
    recipients = new TreeSet<>(reachable);
  }

  /** Returns the peers that receive this node's entry, in sorted order. */
  Set<NodeId> recipients() {
    return recipients;
  }

  /** Records that a peer has acknowledged the given revision. */
  void onAck(NodeId peer, long revision, Instant now) {
    ackedRevision.merge(peer, revision, Math::max);
    Delivery delivery = deliveries.get(peer);
    if (delivery != null) {
      delivery.onAck(revision, now);
    }
  }

  /** Returns the recipients that have not acknowledged the given revision. */
  Set<NodeId> unacknowledged(long revision) {
    Set<NodeId> unacknowledged = new TreeSet<>(recipients);
    unacknowledged.removeIf(peer -> ackedRevision(peer) >= revision);
    return unacknowledged;
  }

  /**
   * Records the sends of the given revision that are due now.
   *
   * @return the base revision of the delta, or {@link Delivery#FULL_ENTRY}, by recipient
   */
  Map<NodeId, Long> due(long revision, Instant now) {
    Map<NodeId, Long> due = new TreeMap<>();
    for (NodeId peer : unacknowledged(revision)) {
      deliveries
          .computeIfAbsent(peer, id -> new Delivery(resendInterval, medianRoundTrip()))
          .sendIfDue(revision, now)
          .ifPresent(base -> due.put(peer, base));
    }
    return due;
  }

  /** Returns the estimate for a new peer, which a single slow or paused peer does not raise. */
  private Duration medianRoundTrip() {
    List<Duration> sorted = deliveries.values().stream().map(Delivery::roundTrip).sorted().toList();
    return sorted.isEmpty() ? Duration.ZERO : sorted.get((sorted.size() - 1) / 2);
  }

  /** Returns the revisions that later deltas can be based on. */
  Set<Long> sentRevisions() {
    return deliveries.values().stream().map(Delivery::sentRevision).collect(Collectors.toSet());
  }

  /** Returns the highest revision that the peer has acknowledged, or 0 if none. */
  long ackedRevision(NodeId peer) {
    return ackedRevision.getOrDefault(peer, 0L);
  }

  /** Returns the recipients that have acknowledged the given revision. */
  Set<NodeId> acknowledged(long revision) {
    Set<NodeId> acknowledged = new HashSet<>(recipients);
    acknowledged.removeAll(unacknowledged(revision));
    return acknowledged;
  }
}
