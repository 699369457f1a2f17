package io.actormesh.state;

import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.EventOrigins;
import io.actormesh.runtime.state.StoringService;
import io.actormesh.state.JournalRow.Value;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/** Serializes the events of one command, so that an invalid event fails only that command. */
final class EventPreparer {

  private final ActorRef actor;
  private final Serialization serialization;
  private final EventOrigins origins;

  EventPreparer(ActorContext<?> context) {
    this.actor = Adapter.toClassic(context.getSelf());
    this.serialization = SerializationExtension.get(context.getSystem());
    this.origins = EventOrigins.of(context.getSystem().classicSystem());
  }

  /** Returns the events with the origin of the call that the entity is handling. */
  List<PreparedEvent> prepare(List<?> events) {
    EventOrigin origin = origins.take(actor);
    return StoringService.runAs(
        actor.path(),
        () ->
            events.stream()
                .map(event -> new PreparedEvent(Value.of(event, serialization), origin))
                .toList());
  }
}
