package io.actormesh.membership.formation;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.settings.CommonSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The request-reply protocol that nodes use before joining. A node can query another node's
 * required settings and last known mesh, and request its promise to join a new mesh. Pekko rejects
 * an incompatible node but logs the reason only on the rejecting side; this exchange lets both
 * sides log the reason.
 */
public final class CompatibilityExchange {

  static final String NAME = "actormesh-introductions";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final PeerActors<Introductions.Who> peers;

  /** Creates the requesting side of the exchange. */
  public CompatibilityExchange(ActorSystem<?> system) {
    this.system = system;
    this.peers = new PeerActors<>(system, NAME);
  }

  /**
   * Returns the setting mismatches that prevent this node from joining the given node. Fails if no
   * reply arrives within 3 seconds.
   */
  public CompletionStage<List<String>> mismatchesWith(Address node) {
    return ask(node, null)
        .thenApply(
            reply ->
                CommonSettings.mismatches(
                    reply.settings(), CommonSettings.of(system.settings().config())));
  }

  /** Requests the state of the given node. Fails if no reply arrives within 3 seconds. */
  CompletionStage<Introductions.Introduced> ask(Address node, @Nullable String candidate) {
    return ask(node, candidate, null, null, TIMEOUT);
  }

  /**
   * Requests the state of the given node. Fails if no reply arrives within the timeout.
   *
   * @param link the address of this node's link port if the other node should test it, or null
   */
  CompletionStage<Introductions.Introduced> ask(
      Address node,
      @Nullable String candidate,
      @Nullable String padding,
      @Nullable String link,
      Duration timeout) {
    FormationDecider decider = FormationDecider.of(system);
    MajorityState state = decider.state();
    MembershipView view = state.view();
    String address = HostPort.of(node).toString();
    boolean guest = state.guests.contains(address);
    boolean recovers = view.selfMember().isPresent();
    return peers
        .at(address)
        .<Introductions.Introduced>ask(
            replyTo ->
                new Introductions.Who(
                    replyTo,
                    candidate,
                    padding,
                    view.self(),
                    guest,
                    recovers,
                    recovers ? decider.name() : decider.memberName(),
                    state.lease.isConfirmed() ? state.downed.at(address) : null,
                    decider.admission().own(),
                    link),
            timeout)
        .thenApply(
            reply -> {
              state.unreached.onReply(address);
              if (guest) {
                state.guests.onHeard(reply.presence().id(), false);
              }
              return reply;
            });
  }
}
