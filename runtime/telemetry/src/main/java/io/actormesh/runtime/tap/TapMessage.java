package io.actormesh.runtime.tap;

import io.actormesh.membership.registry.ControlMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** The tap messages that nodes exchange. The class names are part of the wire format. */
sealed interface TapMessage extends TapCoordinator.Command, ControlMessage {

  /** Opens or renews a tap. It is sent periodically, because a tap that is not renewed expires. */
  record Open(long tap, TapFilter filter, ActorRef<TapCoordinator.Command> replyTo)
      implements TapMessage {}

  /** Closes a tap. */
  record Close(long tap, ActorRef<TapCoordinator.Command> replyTo) implements TapMessage {}

  /** Delivers a batch of captured calls to the subscriber's node. */
  record Seen(long tap, TapBatch batch) implements TapMessage {}
}
