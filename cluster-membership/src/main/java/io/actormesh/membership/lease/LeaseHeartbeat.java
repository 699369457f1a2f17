package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The only message of the lease protocol. It requests a confirmation, confirms the recipient's
 * latest request, and repeats all of the sender's opinions, so a lost message needs no retry. Times
 * are in milliseconds. {@link HeartbeatFormat} defines its encoding.
 *
 * @param to the incarnation of the recipient, because another process may have taken its address
 * @param echo the response to the recipient's latest request, or null before the first request
 * @param token the highest fencing token that the sender knows
 * @param urgent whether the recipient should respond immediately
 * @param opinions the sender's view of the faults in the mesh, or null if it knows of none
 * @param padded whether the encoding ends with filler, which tests whether the link delivers
 *     full-sized packets
 */
public record LeaseHeartbeat(
    NodeId from,
    long to,
    Request request,
    @Nullable Echo echo,
    long token,
    boolean urgent,
    @Nullable Opinions opinions,
    boolean padded,
    Standing standing) {

  /**
   * A request for a confirmation.
   *
   * @param sentAt the sender's monotonic clock, which only the sender interprets
   * @param hold the hold time that the sender needs
   * @param early whether the sender may be removed early if its port refuses connections
   * @param confirmed whether the recipient has ever confirmed the sender
   * @param startedAt the sender's start time on its wall clock, which only breaks ties
   */
  public record Request(long sentAt, long hold, boolean early, boolean confirmed, long startedAt) {}

  /**
   * The response to a request.
   *
   * @param sentAt the value from the request
   * @param delay the time from the arrival of the request until this response
   * @param hold the length of the confirmation, counted from the request; 0 if it is refused
   * @param extension the time by which the responder has extended its timeouts due to starvation
   */
  public record Echo(long sentAt, long delay, long hold, long extension) {}

  /**
   * A node's view of the faults in the mesh.
   *
   * @param late the members whose responses are late
   * @param broken those of the late members that have been late for the whole removal time
   * @param accused the members that the sender wants to remove
   * @param revoked the sender's votes on members that it will never confirm again
   */
  public record Opinions(
      List<NodeId> late, List<NodeId> broken, List<NodeId> accused, List<Vote> revoked) {

    static final Opinions NONE = new Opinions(List.of(), List.of(), List.of(), List.of());
  }

  /**
   * The statement that the sender will never confirm a member again.
   *
   * @param expiresIn the time until the sender's last confirmation of the member expires
   * @param counts whether the member is known to count the sender among the voters
   * @param stopped whether the sender knows that the member's lease has ended
   */
  public record Vote(NodeId member, long expiresIn, boolean counts, boolean stopped) {}
}
