package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides the hold times that this node requests and grants, and sends them to the members. */
final class Heartbeats {

  /**
   * The interval between padded heartbeats in a healthy mesh. A wrong MTU lets small messages pass,
   * and would otherwise break the links of a member one by one, whenever gossip needs them.
   */
  private static final long PADDING_INTERVAL_MILLIS = 30_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final Holder holder;
  private final Starvation starvation;
  private final LeaseEnvironment environment;
  private long paddedAt = NEVER;
  private long announcedExtension;

  Heartbeats(
      Voters voters,
      LeaseTerms terms,
      Holder holder,
      Starvation starvation,
      LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.holder = holder;
    this.starvation = starvation;
    this.environment = environment;
  }

  /** Returns whether the extension has grown so much that the members need it immediately. */
  boolean hasExtensionGrown() {
    return starvation.current() > 2 * announcedExtension + terms.lateAfter(voters.size());
  }

  /** Records the start of a round, and returns whether its heartbeats should be padded. */
  boolean startRound(boolean anyLinkLate, long now) {
    announcedExtension = starvation.current();
    boolean due = anyLinkLate || now - paddedAt >= PADDING_INTERVAL_MILLIS;
    paddedAt = due ? now : paddedAt;
    return due;
  }

  /** Sends a heartbeat to a member. */
  void send(Peer peer, Opinions opinions, long token, boolean urgent, boolean padded, long now) {
    Request latest = peer.request();
    Echo echo =
        latest == null
            ? null
            : peer.respond(latest, grant(peer, latest), starvation.measured(), now);
    boolean early = terms.removesEarly() && voters.isCountBased();
    environment.send(
        peer.id,
        new LeaseHeartbeat(
            voters.self(),
            peer.id.incarnation(),
            new Request(
                now, requestedHold(), early, peer.confirmation.wasReceived(), voters.startedAt()),
            echo,
            token,
            urgent,
            opinionsFor(peer, opinions),
            padded,
            voters.standing()));
  }

  /** Keeps a member without the arbiter from convicting a node that the arbiter still confirms. */
  private @Nullable Opinions opinionsFor(Peer peer, Opinions all) {
    Opinions opinions =
        voters.quorum().needsArbiter() && !Quorum.usesArbiter(peer.member)
            ? new Opinions(all.late(), all.broken(), List.of(), all.revoked())
            : all;
    return opinions.equals(Opinions.NONE) ? null : opinions;
  }

  /** Returns the hold time to request. A slow node may have as long as a silent one is kept. */
  long requestedHold() {
    long usual = terms.hold(voters.size(), holder.isFenced());
    return Math.max(usual, Math.min(usual + starvation.current(), terms.removalTime()));
  }

  private long grant(Peer peer, Request request) {
    // The silence of a dead majority looks like starvation, but must not extend its leases.
    return !peer.isRevoked() && !peer.link.refusedSinceHeard
        ? Math.min(terms.longestHold(), request.hold() + starvation.current())
        : 0;
  }
}
