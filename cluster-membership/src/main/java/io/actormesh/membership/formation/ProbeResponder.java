package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.Introductions.Introduced;
import io.actormesh.membership.formation.Introductions.Who;
import io.actormesh.membership.formation.settings.CommonSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.PeerActors;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** The replying side of {@link CompatibilityExchange}. */
public final class ProbeResponder {

  private final Map<String, String> settings;
  private final Cluster cluster;
  private final FormationDecider decider;
  private final MajorityState state;

  private ProbeResponder(ActorSystem<?> system, MajorityState state) {
    this.settings = CommonSettings.of(system.settings().config());
    this.cluster = Cluster.get(system);
    this.decider = FormationDecider.of(system);
    this.state = state;
  }

  /**
   * Starts the actor that replies to other nodes. Call this method once per actor system.
   *
   * @param name the name of this node
   */
  public static void start(
      ActorSystem<?> system, String name, MajorityState state, Admission admission) {
    FormationDecider.of(system).attach(name, state, admission);
    var unused =
        PeerActors.<Who>serve(
            system, CompatibilityExchange.NAME, new ProbeResponder(system, state)::receive);
  }

  private void receive(Who request) {
    // A removed node stays silent, because it would look like a node that can form a mesh.
    if (state.lease.hasEnded()) {
      return;
    }
    NodeId from = request.from();
    boolean joined = isMember(cluster);
    if (state.view().self().equals(request.downed()) && state.lease.lacksMajority()) {
      state.removedBy.complete(from);
    }
    if (joined && state.view().member(from).isEmpty()) {
      state.lease.onProcessSeen(from);
      DatabaseReport database = request.database();
      if (database != null) {
        decider.admission().onProbe(from, request.name(), database);
      }
    }
    state.guests.onHeard(from, request.guest() && !state.lease.isConfirmed());
    String link = request.link();
    if (link == null) {
      request.replyTo().tell(reply(request, joined, false));
    } else {
      var unused =
          PortProbe.isOpen(link)
              .thenAccept(open -> request.replyTo().tell(reply(request, joined, !open)));
    }
  }

  private Introduced reply(Who request, boolean joined, boolean linkClosed) {
    // The pledge comes first, so that the later of two candidates sees both pledges in the list.
    boolean promised = !joined && promise(request);
    return new Introduced(
        settings,
        joined,
        joined ? decider.name() : decider.memberName(),
        state.keeper.current(),
        promised,
        members(cluster),
        joined ? decider.clusterId() : decider.remembered().id(),
        unavailableMembers(cluster),
        request.padding(),
        state.presence(),
        decider.admission().own(),
        linkClosed);
  }

  private boolean promise(Who request) {
    String candidate = request.candidate();
    if (candidate == null || !decider.promise(candidate)) {
      return false;
    }
    boolean saved = state.keeper.pledge(candidate, request.name());
    // A formation needs the promise of every node, so a failed disk must not withhold it.
    return saved || (!request.recovers() && !state.keeper.canSave());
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
}
