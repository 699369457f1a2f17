package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.registry.ControlMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of {@link EarlyRemoval}. Their class names are part of the wire format. */
public final class RemovalVotes {

  private RemovalVotes() {}

  /**
   * A request to agree to the removal of a member.
   *
   * @param revoke false to ask whether the member appears dead; true to demand that the recipient
   *     never confirm the member again
   */
  record Request(NodeId member, boolean revoke, ActorRef<Vote> replyTo) implements ControlMessage {}

  /**
   * The reply to a {@link Request}.
   *
   * @param voter the incarnation that replies, because a restarted node has forgotten its promises
   * @param agrees whether the member's promises to the voter have expired. Unless the request
   *     revokes the member, its port must also refuse connections
   */
  public record Vote(NodeId voter, boolean agrees) implements ControlMessage {}
}
