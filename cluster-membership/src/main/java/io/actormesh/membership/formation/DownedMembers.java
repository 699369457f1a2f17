package io.actormesh.membership.formation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The members that this node has most recently seen down. After a long partition, such a member's
 * own connections can remain in TCP's retransmission backoff for two minutes, so it learns of its
 * removal sooner from this node's probes, which use a new connection. This class is thread-safe.
 */
final class DownedMembers {

  static final int CAPACITY = 100;

  @GuardedBy("this") private final Map<String, NodeId> byAddress = new LinkedHashMap<>();

  /**
   * Records the members that are down. Missing members are ignored, because Pekko removes all
   * members from the view of a node that shuts down.
   */
  synchronized void onView(MembershipView view) {
    for (Member member : view.members()) {
      if (member.status() == MemberStatus.DOWN) {
        byAddress.put(member.id().address(), member.id());
      }
    }
    while (byAddress.size() > CAPACITY) {
      byAddress.remove(byAddress.keySet().iterator().next());
    }
  }

  synchronized @Nullable NodeId at(String address) {
    return byAddress.get(address);
  }
}
