package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * The request-reply protocol that nodes use before joining. A node can query another node's
 * required settings and last known mesh, and request its promise to join a new mesh. Pekko rejects
 * an incompatible node but logs the reason only on the rejecting side; this exchange lets both
 * sides log the reason.
 */
public final class CompatibilityExchange {

  private static final String NAME = "actormesh-introductions";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final PeerActors<Introductions.Who> peers;

  /** Creates the requesting side of the exchange. */
  public CompatibilityExchange(ActorSystem<?> system) {
    this.system = system;
    this.peers = new PeerActors<>(system, NAME);
  }

  /**
   * Starts the actor that replies to other nodes. Call this method once per actor system.
   *
   * @param name the name of this node
   * @param confirmer decides whether to confirm the lease of a member of an earlier release
   */
  public static void startResponder(
      ActorSystem<?> system, String name, Function<NodeId, CompletionStage<Boolean>> confirmer) {
    Map<String, String> settings = CommonSettings.of(system.settings().config());
    Cluster cluster = Cluster.get(system);
    FormationDecider decider = FormationDecider.of(system);
    decider.setName(name);
    var unused =
        PeerActors.<Introductions.Who>serve(
            system,
            NAME,
            request -> {
              NodeId member = request.member();
              if (member != null) {
                var unusedReply =
                    confirmer
                        .apply(member)
                        .thenApply(Introductions.Introduced::membershipConfirmation)
                        .thenAccept(request.replyTo()::tell);
                return;
              }
              String candidate = request.candidate();
              boolean joined = isMember(cluster);
              request
                  .replyTo()
                  .tell(
                      new Introductions.Introduced(
                          settings,
                          joined,
                          joined ? name : decider.memberName(),
                          decider.knownMesh(),
                          candidate != null && decider.promise(candidate),
                          members(cluster),
                          null,
                          joined ? decider.clusterId() : decider.remembered().id(),
                          unavailableMembers(cluster),
                          request.padding()));
            });
  }

  private static List<String> members(Cluster cluster) {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .map(member -> HostPort.of(member.address()).toString())
        .toList();
  }

  private static List<String> unavailableMembers(Cluster cluster) {
    CurrentClusterState state = cluster.state();
    Set<Member> unreachable = state.getUnreachable();
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(
            member ->
                unreachable.contains(member)
                    || member.status().equals(MemberStatus.exiting())
                    || member.status().equals(MemberStatus.down()))
        .map(member -> HostPort.of(member.address()).toString())
        .toList();
  }

  private static boolean isMember(Cluster cluster) {
    return !cluster.selfMember().status().equals(MemberStatus.removed());
  }

  /**
   * Returns the setting mismatches that prevent this node from joining the given node. Fails if no
   * reply arrives within 3 seconds.
   */
  CompletionStage<List<String>> mismatchesWith(Address node) {
    return ask(node, null)
        .thenApply(
            reply ->
                CommonSettings.mismatches(
                    reply.settings(), CommonSettings.of(system.settings().config())));
  }

  /** Requests the state of the given node. Fails if no reply arrives within 3 seconds. */
  CompletionStage<Introductions.Introduced> ask(Address node, @Nullable String candidate) {
    return ask(node, candidate, null, TIMEOUT);
  }

  /** Requests the state of the given node. Fails if no reply arrives within the timeout. */
  CompletionStage<Introductions.Introduced> ask(
      Address node, @Nullable String candidate, @Nullable String padding, Duration timeout) {
    return peers
        .at(HostPort.of(node).toString())
        .ask(
            replyTo -> new Introductions.Who(replyTo, candidate, null, 0, false, padding), timeout);
  }

  /**
   * Returns whether a node of an earlier release considers this node a reachable member. A reply
   * from Preview 1 always counts as a confirmation. Fails if no reply arrives within 3 seconds.
   */
  public CompletionStage<Boolean> confirmsMembership(Address node, NodeId self, long holdMillis) {
    return send(
            node, replyTo -> new Introductions.Who(replyTo, null, self, holdMillis, false, null))
        .thenApply(reply -> reply.vouches() == null || reply.vouches());
  }

  private CompletionStage<Introductions.Introduced> send(
      Address node,
      org.apache.pekko.japi.function.Function<ActorRef<Introductions.Introduced>, Introductions.Who>
          requestFactory) {
    return peers.at(HostPort.of(node).toString()).ask(requestFactory, TIMEOUT);
  }
}
