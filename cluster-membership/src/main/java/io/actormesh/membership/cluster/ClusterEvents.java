package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import java.time.Instant;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityChanged;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;

/** Applies Pekko's cluster events to a {@link MembershipView}. */
final class ClusterEvents {

  private ClusterEvents() {}

  /** Returns the view after the event. It has the same version if the event is irrelevant. */
  static MembershipView apply(MembershipView view, ClusterDomainEvent event, Instant now) {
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
      return view.withUnreachable(MemberConverter.unreachableFor(changed));
    }
    return view;
  }

  private static Member findOrCreate(
      MembershipView view, org.apache.pekko.cluster.Member member, Instant now) {
    return view.member(MemberConverter.id(member))
        .orElseGet(() -> MemberConverter.member(member, now));
  }
}
