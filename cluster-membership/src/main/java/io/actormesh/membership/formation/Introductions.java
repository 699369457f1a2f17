package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The messages of {@link CompatibilityExchange}. Their class names are part of the wire format. */
final class Introductions {

  private Introductions() {}

  /** The marker interface that the module's reference.conf binds to Jackson's CBOR serializer. */
  sealed interface Message {}

  /**
   * A request for the state of a node.
   *
   * @param candidate the sender's address if the sender requests a promise to join the mesh that it
   *     may form; otherwise null
   * @param member the sender's ID if the sender only requests confirmation of its membership, in
   *     which case the reply contains nothing else; otherwise null
   * @param holdMillis the time within which the member stops its work unless it is confirmed again.
   *     Only earlier releases read it
   * @param witness whether a recipient of an earlier release should check the member after that
   * @param padding filler that makes the request larger than a network packet, or null. The reply
   *     repeats it, except from an older release
   * @param from the sender, or null if it runs Preview 5 or earlier
   * @param guest whether the sender has the recipient as a {@linkplain Guests guest}
   * @param recovers whether the candidate is a member that wants to recover its running mesh, and
   *     needs a saved pledge
   * @param name the name of the sender
   * @param downed the member at the recipient's address that the sender's majority has downed, or
   *     null
   * @param database the sender's database, or null
   * @param link the address of the sender's link port if the recipient should test it, or null
   */
  record Who(
      ActorRef<Introduced> replyTo,
      @Nullable String candidate,
      @Nullable NodeId member,
      long holdMillis,
      boolean witness,
      @Nullable String padding,
      @Nullable NodeId from,
      boolean guest,
      boolean recovers,
      @Nullable String name,
      @Nullable NodeId downed,
      @Nullable DatabaseReport database,
      @Nullable String link)
      implements Message {}

  /**
   * A node's reply to {@link Who}. Fields that a node of an older release does not send are null.
   *
   * @param member whether the node belongs to a cluster
   * @param name the name of the node
   * @param known the node's last known mesh
   * @param promised whether the node has promised to join the requester
   * @param mesh the addresses of the members in the node's current view
   * @param vouches whether the requester is a member that no other member has marked as unreachable
   * @param clusterId the ID of the node's cluster, or of its previous cluster if the node is not a
   *     member; empty if the node has no ID yet
   * @param unavailable the subset of {@code mesh} that is unreachable, exiting or down
   * @param padding the padding of the request
   * @param linkClosed whether the node has failed to connect to the link port in the request
   */
  record Introduced(
      Map<String, String> settings,
      @Nullable Boolean member,
      @Nullable String name,
      @Nullable KnownMesh known,
      @Nullable Boolean promised,
      @Nullable List<String> mesh,
      @Nullable Boolean vouches,
      @Nullable String clusterId,
      @Nullable List<String> unavailable,
      @Nullable String padding,
      @Nullable Presence presence,
      @Nullable DatabaseReport database,
      boolean linkClosed)
      implements Message {

    static Introduced membershipConfirmation(boolean vouches) {
      return new Introduced(
          Map.of(), null, null, null, null, null, vouches, null, null, null, null, null, false);
    }

    /** Converts this reply to a probe result. */
    ProbeResult toProbeResult(boolean compatible) {
      boolean joined = member == null || member;
      return new ProbeResult(
          joined ? ProbeResult.NodeStatus.MEMBER : ProbeResult.NodeStatus.UNJOINED,
          Objects.requireNonNullElse(name, ""),
          Objects.requireNonNullElse(known, KnownMesh.NONE),
          promised == null || promised,
          joined && mesh != null ? mesh : List.of(),
          Objects.requireNonNullElse(unavailable, List.of()),
          Objects.requireNonNullElse(clusterId, ""),
          compatible ? presence : null,
          database,
          linkClosed);
    }
  }
}
