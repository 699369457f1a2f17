package io.actormesh.membership.formation.join;

import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Serves {@code GET /bootstrap/seed-nodes} to nodes that are searching for a mesh to join. */
public final class ContactRoute {

  /** The first path segment of this route. */
  public static final String PATH = "bootstrap";

  static final String SEED_NODES = "/" + PATH + "/seed-nodes";

  private static final int MAX_MEMBERS = 5;
  private static final Set<MemberStatus> ADMITTING =
      Set.of(MemberStatus.up(), MemberStatus.weaklyUp(), MemberStatus.joining());

  private ContactRoute() {}

  /** Returns this node's cluster address and some members of its mesh, or 404. */
  public static HttpResponse respond(ActorSystem<?> system, HttpRequest request) {
    if (!request.method().equals(HttpMethods.GET) || !request.getUri().path().equals(SEED_NODES)) {
      request.discardEntityBytes(system);
      return HttpResponse.create().withStatus(StatusCodes.NOT_FOUND);
    }
    Cluster cluster = Cluster.get(system);
    List<ContactReply.SeedNode> members =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(member -> ADMITTING.contains(member.status()))
            .limit(MAX_MEMBERS)
            .map(
                member ->
                    new ContactReply.SeedNode(
                        member.address().toString(),
                        member.uniqueAddress().longUid(),
                        member.status().toString(),
                        member.getRoles()))
            .toList();
    ContactReply reply = new ContactReply(cluster.selfMember().address().toString(), members);
    return HttpResponse.create()
        .withEntity(
            ContentTypes.APPLICATION_JSON, ContactPoints.JSON.valueToTree(reply).toString());
  }
}
