package io.actormesh.membership.formation.arbiter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.publication.Published;
import io.actormesh.runtime.time.Timers;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes that exchange stateless calls with this node although they share no Pekko cluster,
 * because neither has a majority. The registry and the links see them as joining members. They have
 * no vote, and run no singletons or entities. This class is thread-safe.
 */
public final class Guests {

  /** The silence after which a guest is unreachable. A round of probes takes up to 3.5 s. */
  private static final long UNREACHABLE_AFTER_MILLIS = 8_000;

  /**
   * The silence after which a guest is dropped. It is long, because a guest that has not dropped
   * this node too would not send its registry entry again.
   */
  private static final long DROP_AFTER_MILLIS = 600_000;

  private record Guest(NodeId id, Instant since, long heardAt) {}

  private final Timers timers;
  private final InstantSource clock;
  private final Published<MembershipView> peers;

  @GuardedBy("this") private final Map<String, Guest> byAddress = new HashMap<>();

  @GuardedBy("this") private MembershipView members;

  public Guests(MembershipView initial, Timers timers, InstantSource clock) {
    this.timers = timers;
    this.clock = clock;
    this.members = initial;
    this.peers = new Published<>(initial, MembershipView::version);
  }

  /** Returns the members and the guests. A guest hides the dead member that had its address. */
  public Published<MembershipView> peers() {
    return peers;
  }

  /** Applies a view. A removed node keeps its last peers, with which it completes its calls. */
  public synchronized void onView(MembershipView view) {
    boolean wasActive = members.selfMember().filter(self -> self.status().isActive()).isPresent();
    if (!wasActive
        || view.selfMember().filter(self -> self.status() != MemberStatus.DOWN).isPresent()) {
      members = view;
      byAddress.values().removeIf(guest -> view.member(guest.id()).isPresent());
      publish();
    }
  }

  public synchronized boolean contains(String address) {
    return byAddress.containsKey(address);
  }

  public synchronized Set<String> addresses() {
    return Set.copyOf(byAddress.keySet());
  }

  /**
   * Records a sign of life.
   *
   * @param admit whether the node becomes a guest if it is neither a guest nor a member
   */
  public synchronized void onHeard(NodeId node, boolean admit) {
    Guest before = byAddress.remove(node.address());
    boolean known = before != null && before.id().equals(node);
    if ((known || admit) && !node.equals(members.self()) && members.member(node).isEmpty()) {
      Instant since = before != null && known ? before.since() : clock.instant();
      byAddress.put(node.address(), new Guest(node, since, timers.nowMillis()));
    }
    publishIfChanged();
  }

  public synchronized void onAbsent(String address) {
    byAddress.remove(address);
    publishIfChanged();
  }

  /** Applies the timeouts. A mesh with a majority keeps a guest only while it tries to join. */
  public synchronized void expire(boolean hasMajority) {
    long limit = hasMajority ? UNREACHABLE_AFTER_MILLIS : DROP_AFTER_MILLIS;
    if (!byAddress.isEmpty()) {
      byAddress.values().removeIf(guest -> timers.nowMillis() - guest.heardAt() > limit);
      publishIfChanged();
    }
  }

  @GuardedBy("this") private void publishIfChanged() {
    if (!List.copyOf(merge().members()).equals(List.copyOf(peers.get().members()))) {
      publish();
    }
  }

  @GuardedBy("this") private void publish() {
    peers.publish(merge().withVersion(peers.get().version() + 1));
  }

  @GuardedBy("this") private MembershipView merge() {
    if (byAddress.isEmpty()) {
      return members;
    }
    MembershipView all = members;
    Map<NodeId, Set<NodeId>> observers = new HashMap<>();
    for (Member member : members.members()) {
      observers.put(member.id(), members.unreachableFor(member.id()));
      all = byAddress.containsKey(member.id().address()) ? all.without(member.id()) : all;
    }
    for (Guest guest : byAddress.values()) {
      boolean reachable = timers.nowMillis() - guest.heardAt() <= UNREACHABLE_AFTER_MILLIS;
      all =
          all.with(
              new Member(guest.id(), MemberStatus.JOINING, reachable, guest.since(), "", Set.of()));
      observers.put(guest.id(), reachable ? Set.of() : Set.of(members.self()));
    }
    return all.withUnreachable(observers);
  }
}
