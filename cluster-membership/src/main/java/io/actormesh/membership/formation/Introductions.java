package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The messages of {@link CompatibilityExchange}. Their class names are on the wire. */
final class Introductions {

  private Introductions() {}

  /** Marks what is said; the module's reference.conf binds it to Jackson's CBOR serializer. */
  sealed interface Message {}

  /**
   * A question.
   *
   * @param candidate address of the node that asks for the promise to join it, should it form a
   *     mesh; null if it does not
   * @param member the node that asks whether it is a member: then nothing else is answered. Null if
   *     it does not
   */
  record Who(ActorRef<Introduced> replyTo, @Nullable String candidate, @Nullable NodeId member)
      implements Message {}

  /**
   * What a node says of itself. What is null comes from a node of an older version, which does not
   * say.
   *
   * @param member whether it belongs to a cluster
   * @param name what it calls itself
   * @param known the mesh that it knew last
   * @param promised whether the node that asks has its promise
   * @param mesh the members that it sees, by their addresses
   * @param vouches whether the node that asks is a member that no other has lost contact with
   * @param clusterId the id of its cluster, or the remembered one if it is not a member; empty if
   *     it has none yet
   */
  record Introduced(
      Map<String, String> settings,
      @Nullable Boolean member,
      @Nullable String name,
      @Nullable KnownMesh known,
      @Nullable Boolean promised,
      @Nullable List<String> mesh,
      @Nullable Boolean vouches,
      @Nullable String clusterId)
      implements Message {

    static Introduced vouching(boolean vouches) {
      return new Introduced(Map.of(), null, null, null, null, null, vouches, null);
    }

    /** What this says of a node's standing. */
    ProbeResult answer() {
      boolean joined = member == null || member;
      return new ProbeResult(
          joined ? ProbeResult.Standing.MEMBER : ProbeResult.Standing.FREE,
          Objects.requireNonNullElse(name, ""),
          Objects.requireNonNullElse(known, KnownMesh.NONE),
          promised == null || promised,
          joined && mesh != null ? mesh : List.of(),
          Objects.requireNonNullElse(clusterId, ""));
    }
  }
}
