package io.actormesh.membership.lease;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.Electorate.Stance;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import io.actormesh.membership.lease.Nomination.Candidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which members to remove. A node reports its own bad links, and accuses the members that
 * {@link Nomination} selects from all reports. An accusation has no effect until a majority shares
 * it, and ends when its cause does. A wrong decision costs a node, but never runs work twice.
 */
final class Suspicions {

  private final Voters voters;
  private final LeaseTerms terms;
  private final LeaseEnvironment environment;
  private final Startup startup;
  private final LinkHistory history = new LinkHistory();
  private List<NodeId> late = List.of();
  private List<NodeId> broken = List.of();
  private Set<NodeId> accused = Set.of();
  private boolean anyReported;
  private long unheardAfter;
  private long excusedAt = LeaseClock.NEVER;

  Suspicions(Voters voters, LeaseTerms terms, Startup startup, LeaseEnvironment environment) {

    this.voters = voters;
    this.terms = terms;
    this.environment = environment;
    this.startup = startup;
  }

  /**
   * Reviews all links, and returns whether this node has made a new accusation.
   *
   * @param isolated whether this node hears no majority. Its links then recover one by one, and the
   *     first majority must not remove the members that follow
   */
  boolean update(Starvation starvation, boolean isolated, long now) {
    long extension = starvation.current();
    unheardAfter = terms.lateAfter(voters.size()) + starvation.measured();
    excusedAt = isolated || startup.excuses(voters.self()) ? now : excusedAt;
    // A silent majority extends all leases, so a dead one must be recognized sooner.
    long probeAfter =
        extension > starvation.measured()
            ? terms.interval(voters.size()) + starvation.measured()
            : unheardAfter;
    late = new ArrayList<>();
    broken = new ArrayList<>();
    anyReported = false;
    boolean anyBroken = false;
    Set<NodeId> next = new LinkedHashSet<>();
    for (Peer peer : voters.peers()) {
      review(peer, extension, now);
      peer.link.setBroken(broken.contains(peer.id), now);
      probe(peer, probeAfter, now);
      if (isWitness(peer, now)) {
        anyReported |= !peer.opinions.late().isEmpty();
        anyBroken |= !peer.opinions.broken().isEmpty();
      }
      if (isCandidate(peer)
          && seemsDead(peer)
          && !isWitness(peer, now)
          && now >= peer.grantedUntil() - terms.downingLead()) {
        next.add(peer.id);
      }
    }
    remember(voters.self(), late, now);
    history.forgetOld(now);
    if (voters.isCountBased() && (anyBroken || !broken.isEmpty())) {
      next.addAll(nominate(now));
      next.remove(voters.self());
    }
    boolean isNews = !accused.containsAll(next);
    accused = next;
    return isNews;
  }

  /** Returns whether this node accuses a member because its process seems to have ended. */
  boolean accusesAsDead(Peer peer) {
    return accused.contains(peer.id) && seemsDead(peer);
  }

  private boolean seemsDead(Peer peer) {
    return voters.isCountBased()
        && (peer.link.replaced || (peer.link.refused && peer.allowsEarlyRemoval()));
  }

  /** Records the late links that a member reports. */
  void remember(NodeId observer, List<NodeId> subjects, long now) {
    subjects.forEach(subject -> history.add(observer, subject, now));
  }

  private void review(Peer peer, long extension, long now) {
    Link link = peer.link;
    if (startup.excuses(peer.id)) {
      link.excuse(now);
      return;
    }
    long suspectedFor = link.suspectedFor(now);
    link.setLate(
        isCandidate(peer)
            && (link.age(now) > terms.lateAfter(voters.size()) + extension || suspectedFor >= 0));
    if (link.late) {
      late.add(peer.id);
      boolean overdue =
          link.age(now) > terms.brokenAfter(voters.size()) + extension
              || suspectedFor > terms.stableAfter() + extension;
      // Peers start their timeouts for this link only after this node's startup grace period.
      if (overdue && now - excusedAt > terms.stableAfter()) {
        broken.add(peer.id);
      }
    }
  }

  /** Tests a silent member's port, which still accepts connections if the member is only slow. */
  private void probe(Peer peer, long after, long now) {
    Link link = peer.link;
    // In a starved mesh, a probe would only add to the work of a slow member.
    if (link.silence(now) > after
        && isCandidate(peer)
        && voters.isCountBased()
        && link.tryStartProbe(now)) {
      environment.probePort(peer.id, link::onProbe);
    }
  }

  private List<NodeId> nominate(long now) {
    Nomination nomination = new Nomination();
    nomination.add(
        new Candidate(
            voters.self(),
            voters.isJoining()
                || voters.standing() == Standing.STARTING
                || startup.excuses(voters.self()),
            false,
            history.count(voters.self(), this::remains),
            voters.startedAt()));
    for (Peer peer : voters.peers()) {
      if (isCandidate(peer)) {
        nomination.add(
            new Candidate(
                peer.id,
                peer.isJoining() || peer.standing == Standing.STARTING || startup.excuses(peer.id),
                peer.link.late,
                history.count(peer.id, this::remains),
                peer.startedAt()));
      }
    }
    nomination.report(voters.self(), late, broken);
    for (Peer peer : voters.peers()) {
      if (isWitness(peer, now)) {
        nomination.report(peer.id, peer.opinions.late(), peer.opinions.broken());
      }
    }
    return nomination.select();
  }

  /** Returns the members that a majority accuses. */
  List<Peer> convicted(long now) {
    Map<NodeId, Set<Peer>> accusers = new HashMap<>();
    accused.forEach(id -> accusers.put(id, new HashSet<>()));
    for (Peer peer : voters.peers()) {
      if (isWitness(peer, now)) {
        peer.opinions
            .accused()
            .forEach(id -> accusers.computeIfAbsent(id, none -> new HashSet<>()).add(peer));
      }
    }
    List<Peer> convicted = new ArrayList<>();
    for (Peer subject : accusers.isEmpty() ? List.<Peer>of() : voters.peers()) {
      Set<Peer> group = accusers.get(subject.id);
      Stance own = Stance.of(accused.contains(subject.id));
      if (group != null
          && !subject.isRevoked()
          && voters.electorate().removes(subject, own, peer -> Stance.of(group.contains(peer)))) {
        convicted.add(subject);
      }
    }
    return convicted;
  }

  private boolean remains(NodeId member) {
    Peer peer = voters.peer(member);
    return peer == null ? member.equals(voters.self()) : isCandidate(peer);
  }

  private static boolean isCandidate(Peer peer) {
    return !peer.isRevoked() && peer.status() != MemberStatus.EXITING;
  }

  /** Returns whether a member's latest opinions are recent enough to count. */
  boolean isWitness(Peer peer, long now) {
    return isCandidate(peer) && peer.link.silence(now) <= unheardAfter;
  }

  /** Returns whether this node or a member that it hears has a late link. */
  boolean isAnyLinkLate() {
    return anyReported || !late.isEmpty();
  }

  /** Returns this node's opinions, or {@link Opinions#NONE} if it knows of no fault. */
  Opinions opinions(List<Vote> votes) {
    return late.isEmpty() && accused.isEmpty() && votes.isEmpty()
        ? Opinions.NONE
        : new Opinions(late, broken, List.copyOf(accused), votes);
  }
}
