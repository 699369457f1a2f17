package io.actormesh.runtime.durable.store;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.runtime.state.DatabaseHistory;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A request to discard all knowledge of other histories of a database. The class and component
 * names are part of the wire format.
 *
 * @param history the history that the sender waits to use, or null to request the recipient's
 *     history and a check of its database
 */
public record HistoryRequest(@Nullable DatabaseHistory history, ActorRef<Reply> replyTo)
    implements ControlMessage {

  /**
   * The reply to a request.
   *
   * @param discarded whether the sender may use its history, as far as the recipient is concerned.
   *     For a request without a history, whether the recipient knows of no lost commit
   * @param history the recipient's history, or null if it has none
   */
  public record Reply(boolean discarded, @Nullable DatabaseHistory history)
      implements ControlMessage {}
}
