package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The messages of {@link CompatibilityExchange}. Their class names are part of the wire format. */
public final class Introductions {

  private Introductions() {}

  /** The marker interface that the module's reference.conf binds to Jackson's CBOR serializer. */
  sealed interface Message {}

  /**
   * A request for the state of a node.
   *
   * @param candidate the sender's address if the sender requests a promise to join the mesh that it
   *     may form; otherwise null
   * @param padding filler that makes the request larger than a network packet, or null. The reply
   *     repeats it
   * @param from the sender
   * @param guest whether the sender has the recipient as a guest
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
      @Nullable String padding,
      NodeId from,
      boolean guest,
      boolean recovers,
      String name,
      @Nullable NodeId downed,
      @Nullable DatabaseReport database,
      @Nullable String link)
      implements Message {

    Who {
      Objects.requireNonNull(from, "from");
    }
  }

  /**
   * A node's reply to {@link Who}.
   *
   * @param member whether the node belongs to a cluster
   * @param name the name of the node
   * @param known the node's last known mesh
   * @param promised whether the node has promised to join the requester
   * @param mesh the addresses of the members in the node's current view
   * @param clusterId the ID of the node's cluster, or of its previous cluster if the node is not a
   *     member; empty if the node has no ID yet
   * @param unavailable the subset of {@code mesh} that is unreachable, exiting or down
   * @param padding the padding of the request
   * @param linkClosed whether the node has failed to connect to the link port in the request
   */
  public record Introduced(
      Map<String, String> settings,
      boolean member,
      String name,
      KnownMesh known,
      boolean promised,
      List<String> mesh,
      String clusterId,
      List<String> unavailable,
      @Nullable String padding,
      Presence presence,
      @Nullable DatabaseReport database,
      boolean linkClosed)
      implements Message {

    public Introduced {
      // A node that reports no presence does not follow the lease protocol, and must not be joined.
      Objects.requireNonNull(presence, "presence");
    }

    /** Converts this reply to a probe result. */
    public ProbeResult toProbeResult(boolean compatible) {
      return new ProbeResult(
          member ? ProbeResult.NodeStatus.MEMBER : ProbeResult.NodeStatus.UNJOINED,
          name,
          known,
          promised,
          member ? mesh : List.of(),
          unavailable,
          clusterId,
          compatible ? presence : null,
          database,
          linkClosed);
    }
  }
}
