package io.actormesh.runtime.host.instance;

import org.apache.pekko.actor.typed.ActorRef;

/** A message to the parent actor of a keyed service's entities. */
public interface KeyedMessage {
  /**
   * A request to stop an entity after its calls have finished. Its next call starts a new actor.
   */
  record Passivate(ActorRef<?> entity) implements KeyedMessage {}

  /** A message for the terminated actor of a key. */
  record Forward(String key, Object message) implements KeyedMessage {}
}
