package io.actormesh.runtime.state;

import io.actormesh.runtime.host.actor.SupervisorNames;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Passes the origin of a write from an entity to the journal, to which Pekko sends only the events.
 * Thread-safe.
 */
public final class EventOrigins implements Extension {
  private static final AbstractExtensionId<EventOrigins> ID =
      new AbstractExtensionId<>() {
        @Override
        public EventOrigins createExtension(ExtendedActorSystem system) {
          return new EventOrigins();
        }
      };

  private final Map<ActorRef, EventOrigin> byActor = new ConcurrentHashMap<>();

  private EventOrigins() {}

  public static EventOrigins of(ActorSystem system) {
    return ID.get(system);
  }

  /** Sets the origin of an actor's next write. */
  public void set(ActorRef actor, EventOrigin origin) {
    byActor.put(actor, origin);
  }

  public void clear(ActorRef actor) {
    byActor.remove(actor);
  }

  /** Returns the origin of a write, or null if the actor is not an entity of a keyed service. */
  public @Nullable EventOrigin take(ActorRef actor) {
    EventOrigin origin = byActor.remove(actor);
    return origin != null || SupervisorNames.serviceOf(actor.path()).isEmpty()
        ? origin
        : EventOrigin.NONE;
  }
}
