package io.actormesh.membership.formation.join;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.settings.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.cluster.Member;
import org.jspecify.annotations.Nullable;

/** Derives the formation candidates from lookups and the replies of contact points. Thread-safe. */
final class DiscoveredCandidates {

  private final int requiredNodes;
  private final Duration stableMargin;
  private final Duration seedTimeout;

  /** The result of the last lookup, or null if it has failed. */
  @GuardedBy("this") private @Nullable List<HostPort> points;

  @GuardedBy("this") private long changedAtMillis;

  @GuardedBy("this") private final Map<HostPort, ContactReply> replies = new HashMap<>();

  DiscoveredCandidates(int requiredNodes, Duration stableMargin, Duration seedTimeout) {
    this.requiredNodes = requiredNodes;
    this.stableMargin = stableMargin;
    this.seedTimeout = seedTimeout;
  }

  /** Records the sorted result of a lookup, or null for a failure. */
  synchronized void onLookup(@Nullable List<HostPort> found, long nowMillis) {
    if (found == null || !found.equals(points)) {
      changedAtMillis = nowMillis;
    }
    points = found;
    replies.keySet().retainAll(found == null ? List.of() : found);
  }

  /** Records the reply of a contact point, or null if it has not responded. */
  synchronized void onReply(HostPort contact, @Nullable ContactReply reply) {
    if (reply == null) {
      replies.remove(contact);
    } else if (points != null && points.contains(contact)) {
      replies.put(contact, reply);
    }
  }

  /** Returns the contact points among the given ones that have not responded. */
  synchronized List<HostPort> unresponsive(List<HostPort> contacts) {
    Set<HostPort> responsive = replies.keySet();
    return contacts.stream().filter(contact -> !responsive.contains(contact)).toList();
  }

  /** Returns whether a node with the given actor system name reports members. */
  synchronized boolean reportsMesh(String systemName) {
    return replies.values().stream()
        .anyMatch(
            reply -> !reply.seedNodes().isEmpty() && reply.address().system().equals(systemName));
  }

  /**
   * Returns the nodes that have responded, in ascending address order, or empty if the last lookup
   * has failed.
   */
  synchronized Optional<FormationCandidates> candidates(long nowMillis) {
    if (points == null) {
      return Optional.empty();
    }
    List<String> responded =
        replies.values().stream()
            .map(ContactReply::address)
            .sorted(Member.addressOrdering())
            .map(address -> HostPort.of(address).toString())
            .distinct()
            .toList();
    boolean enough = responded.size() >= requiredNodes;
    return Optional.of(
        new FormationCandidates(
            responded,
            unresponsive(points).stream().map(HostPort::toString).toList(),
            enough && nowMillis - changedAtMillis >= stableMargin.toMillis(),
            enough
                ? "the discovery result has changed recently"
                : responded.size() + " of " + requiredNodes + " required nodes have responded",
            seedTimeout));
  }
}
