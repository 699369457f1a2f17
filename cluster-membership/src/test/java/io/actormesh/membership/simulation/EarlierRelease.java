package io.actormesh.membership.simulation;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A model of the lease and the crash removal of Preview 4, for meshes with mixed versions.
 *
 * <p>It differs in two ways. It requests confirmations from all members once per second, instead of
 * from a majority and a witness. It also has no early removal, which needs the votes of all other
 * members and therefore only speeds up a mesh whose survivors all run that release.
 */
final class EarlierRelease implements Protocol {

  /**
   * A request to confirm a member. The sender ignores replies that take more than 3 s.
   *
   * @param holdMillis the time within which the member stops unless some member confirms it again
   */
  record ConfirmationRequest(long id, NodeId member, long holdMillis) {}

  record ConfirmationReply(long id, boolean confirmed) {}

  private static final long NEVER = Long.MIN_VALUE / 2;
  private static final long ID_BASE = 10_000;
  private static final long TERM_MILLIS = 5_000;
  private static final long GRACE_MILLIS = 1_000;
  private static final long STOP_MILLIS = 3_500;
  private static final long STABLE_AFTER_MILLIS = 7_000;

  private final Host host;
  private final Map<NodeId, Long> confirmedAt = new HashMap<>();
  private final Map<NodeId, Long> absentSince = new LinkedHashMap<>();
  private long majorityUntil = NEVER;
  private long promiseUntil = NEVER;
  private long requestedAt = NEVER;
  private long roundTripMillis = TERM_MILLIS;
  private long roundTripAt = NEVER;
  private long checkedAt;
  private long unpausedMillis;
  private long healthyAt;
  private long promisedAt;
  private boolean joined;
  private boolean bound;
  private boolean held = true;

  EarlierRelease(Host host) {
    this.host = host;
    this.checkedAt = host.timers().nowMillis();
    host.timers().scheduleWithFixedDelay(Duration.ZERO, Duration.ofMillis(250), this::check);
  }

  /** Returns the failure detector's extension, which depends only on the local CPU contention. */
  static long extensionMillis(double slowdown) {
    return Math.max(0, (long) (TERM_MILLIS * (Math.min(60, slowdown * slowdown / 64) - 1)));
  }

  private void check() {
    long now = host.timers().nowMillis();
    unpausedMillis += Math.min(500, now - checkedAt);
    checkedAt = now;
    MembershipView view = host.view();
    MemberStatus status = view.selfMember().map(Member::status).orElse(MemberStatus.DOWN);
    joined |= status != MemberStatus.DOWN;
    if (joined && status == MemberStatus.DOWN) {
      lose(0);
      return;
    }
    updateLease(view, status, now);
    if (!absentSince.isEmpty() || !view.members().stream().allMatch(Member::reachable)) {
      removeCrashed(view);
    }
    boolean due = now - requestedAt >= 950;
    requestedAt = due ? now : requestedAt;
    long promiseMillis = Math.min(TERM_MILLIS, 1_500 + 4 * roundTripMillis);
    long holdMillis = promiseMillis + GRACE_MILLIS + STOP_MILLIS + 500;
    var request = new ConfirmationRequest(now * ID_BASE + promiseMillis, host.self(), holdMillis);
    for (Member member : view.members()) {
      boolean isNew = member.reachable() && confirmedAt(member, now) == NEVER;
      if ((due || isNew) && !isSelf(member) && member.status() != MemberStatus.DOWN) {
        host.send(member.id(), request, false);
      }
    }
  }

  private void updateLease(MembershipView view, MemberStatus status, long now) {
    List<Member> up = new ArrayList<>(view.members());
    up.removeIf(member -> member.status() != MemberStatus.UP && !isSelf(member));
    long until = NEVER;
    for (Member member : up) {
      long at = confirmedAt(member, now);
      if (at > until && wins(up, other -> confirmedAt(other, now) >= at)) {
        until = at;
      }
    }
    until = up.size() <= 1 ? now : until;
    majorityUntil =
        Math.max(status == MemberStatus.UP ? majorityUntil : NEVER, until + TERM_MILLIS);
    bound = promiseUntil != NEVER && up.size() > 1 && view.members().size() > 2;
    List<Member> voters = new ArrayList<>(view.members());
    voters.removeIf(m -> m.status() != MemberStatus.UP && m.status() != MemberStatus.LEAVING);
    boolean promised = !bound || now <= promiseUntil;
    boolean healthy =
        wins(voters, Member::reachable)
            && view.unreachableFor(host.self()).isEmpty()
            && now <= majorityUntil;
    promisedAt = promised ? unpausedMillis : promisedAt;
    healthyAt = healthy ? unpausedMillis : healthyAt;
    if (healthy && promised) {
      held = true;
      host.resumeWork();
    } else if (now >= promiseUntil + GRACE_MILLIS + STOP_MILLIS
        && unpausedMillis - promisedAt >= GRACE_MILLIS) {
      lose(0);
    } else if (held && unpausedMillis - healthyAt >= GRACE_MILLIS) {
      lose(now - majorityUntil > GRACE_MILLIS + STOP_MILLIS ? 0 : STOP_MILLIS);
    }
  }

  private void lose(long withinMillis) {
    held = false;
    host.stopWork(Duration.ofMillis(withinMillis));
  }

  /** Downs the members that have been unreachable and absent from the gossip for 7 s. */
  private void removeCrashed(MembershipView view) {
    if (absentSince.keySet().stream()
        .anyMatch(id -> view.member(id).filter(Member::reachable).isPresent())) {
      absentSince.clear();
    }
    Set<String> seen = host.seenBy();
    List<Member> counted = new ArrayList<>(view.members());
    counted.removeIf(m -> m.status() == MemberStatus.DOWN || m.status() == MemberStatus.EXITING);
    Predicate<Member> present = m -> m.reachable() && seen.contains(m.id().address());
    List<NodeId> absent = new ArrayList<>();
    for (Member member : counted) {
      if (!member.reachable() && !seen.contains(member.id().address())) {
        absent.add(member.id());
      }
    }
    absentSince.keySet().retainAll(absent);
    counted.removeIf(member -> present.test(member) && member.status() != MemberStatus.UP);
    for (NodeId id : absent) {
      long since = absentSince.computeIfAbsent(id, key -> unpausedMillis);
      if (unpausedMillis - since >= STABLE_AFTER_MILLIS
          && host.isLeader()
          && wins(counted, present)) {
        host.down(id);
      }
    }
  }

  /** Returns whether a side is larger than the rest, or is as large and has the lowest address. */
  private static boolean wins(List<Member> members, Predicate<Member> side) {
    int lead = 0;
    for (Member member : members) {
      lead += side.test(member) ? 1 : -1;
    }
    return lead > 0 || (lead == 0 && (members.isEmpty() || side.test(members.get(0))));
  }

  private long confirmedAt(Member member, long now) {
    return isSelf(member) ? now : confirmedAt.getOrDefault(member.id(), NEVER);
  }

  private boolean isSelf(Member member) {
    return member.id().equals(host.self());
  }

  @Override
  public void onMessage(NodeId from, Object message) {
    long now = host.timers().nowMillis();
    if (message instanceof ConfirmationRequest request) {
      boolean confirmed =
          host.view()
              .member(request.member())
              .filter(member -> member.reachable() && member.status() != MemberStatus.DOWN)
              .isPresent();
      host.send(from, new ConfirmationReply(request.id(), confirmed), false);
    } else if (message instanceof ConfirmationReply reply && reply.confirmed()) {
      // The ID encodes the time of the request, and the promise that was made with it.
      long at = Math.floorDiv(reply.id(), ID_BASE);
      if (at <= now && now - at <= 3_000) {
        confirmedAt.merge(from, at, Math::max);
        promiseUntil = Math.max(promiseUntil, at + Math.floorMod(reply.id(), ID_BASE));
        if (now - at >= roundTripMillis || now - roundTripAt > 10_000) {
          roundTripMillis = now - at;
          roundTripAt = now;
        }
      }
    }
  }

  @Override
  public void onView(MembershipView view) {}

  @Override
  public boolean mayStartCall() {
    long now = host.timers().nowMillis();
    return held && now <= majorityUntil && (!bound || now <= promiseUntil);
  }

  @Override
  public void beforeStart(Runnable start) {
    start.run();
  }

  @Override
  public long failureDetectorExtensionMillis(String address) {
    return extensionMillis(host.slowdown());
  }
}
