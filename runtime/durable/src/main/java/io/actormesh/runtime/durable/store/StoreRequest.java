package io.actormesh.runtime.durable.store;

import io.actormesh.membership.registry.ControlMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A request from a node that is verifying its database. The class and component names are part of
 * the wire format.
 *
 * @param marker the name of the sender's marker
 * @param token the token to write into that marker, or an empty string to request only the status
 */
public record StoreRequest(String marker, String token, ActorRef<Reply> replyTo)
    implements ControlMessage {

  /** The progress of a node's verification. */
  public enum Status {
    UNVERIFIED,
    /** The node has found no verified host, and is about to declare its own database verified. */
    CLAIMING,
    /** The node has been verified. It keeps this status if its database fails or is replaced. */
    VERIFIED
  }

  /**
   * The reply to a request.
   *
   * @param location the location of the node's database, without credentials
   * @param written whether the node has committed the requested marker
   * @param previous the token that the write has replaced, or null if there was no write
   */
  public record Reply(Status status, String location, boolean written, @Nullable String previous)
      implements ControlMessage {}
}
