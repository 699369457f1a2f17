package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityChanged;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import scala.jdk.javaapi.CollectionConverters;

/** Applies Pekko's cluster events to a {@link MembershipView}. */
final class ClusterEvents {

  private ClusterEvents() {}

  /** Returns the view after the event. It has the same version if the event is irrelevant. */
  static MembershipView apply(MembershipView view, ClusterDomainEvent event, Instant now) {
    if (event.equals(ClusterEvent.getClusterShuttingDownInstance())) {
      // Pekko then reports the removal of every member, in the order of their addresses. Removing
      // this node first keeps it from concluding that it has outlived the others.
      return view.without(view.self());
    }
    if (event instanceof MemberRemoved removed) {
      return view.without(MemberConverter.id(removed.member()));
    }
    if (event instanceof MemberEvent changed) {
      Member member = findOrCreate(view, changed.member(), now);
      return view.with(member.withStatus(MemberConverter.status(changed.member()), now));
    }
    if (event instanceof ReachabilityEvent changed) {
      Member member = findOrCreate(view, changed.member(), now);
      return view.with(member.withReachable(!(event instanceof UnreachableMember), now));
    }
    if (event instanceof ReachabilityChanged changed) {
      return view.withUnreachable(unreachableFor(changed));
    }
    return view;
  }

  private static Member findOrCreate(
      MembershipView view, org.apache.pekko.cluster.Member member, Instant now) {
    return view.member(MemberConverter.id(member))
        .orElseGet(() -> MemberConverter.member(member, now));
  }

  /**
   * Returns a map from each unreachable member to the members that marked it as unreachable. {@code
   * ReachabilityChanged} is internal to Pekko, but no public event carries this information.
   */
  private static Map<NodeId, Set<NodeId>> unreachableFor(ReachabilityChanged event) {
    Map<NodeId, Set<NodeId>> observers = new HashMap<>();
    CollectionConverters.asJava(event.reachability().observersGroupedByUnreachable())
        .forEach(
            (subject, observedBy) ->
                observers.put(
                    MemberConverter.id(subject),
                    CollectionConverters.asJava(observedBy).stream()
                        .map(MemberConverter::id)
                        .collect(Collectors.toUnmodifiableSet())));
    return observers;
  }
}
