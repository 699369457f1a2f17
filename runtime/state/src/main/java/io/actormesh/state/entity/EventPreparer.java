package io.actormesh.state.entity;

import io.actormesh.runtime.reminder.FinalExpiry;
import io.actormesh.runtime.state.EntityFunctions.Ending;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.EventOrigins;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StoredTypeBinding;
import io.actormesh.runtime.state.StoringService;
import io.actormesh.state.row.FollowUp;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.row.PreparedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import scala.util.Try;

/**
 * Serializes the events of one command, so that an invalid event fails only that command, and so
 * that the fold receives the same values as in a recovery.
 */
public final class EventPreparer {

  /**
   * An event of a command.
   *
   * @param written the object for the journal
   * @param stored returns a new copy of the stored event for each call
   */
  record Prepared(Object written, Supplier<Object> stored) {}

  private final ActorRef actor;
  private final Serialization serialization;
  private final @Nullable StateSerializer own;

  /** The origins of the events, or null if the journal does not accept a {@link PreparedEvent}. */
  private final @Nullable EventOrigins origins;

  public EventPreparer(ActorContext<?> context, boolean ownJournal) {
    this.actor = Adapter.toClassic(context.getSelf());
    this.serialization = SerializationExtension.get(context.getSystem());
    this.own = StoredTypeBinding.find(serialization).orElse(null);
    this.origins = ownJournal ? EventOrigins.of(context.getSystem().classicSystem()) : null;
  }

  /** Returns the events with the origin of the call that the entity is handling. */
  List<Prepared> prepare(List<?> events) {
    EventOrigin origin = origins == null ? null : origins.take(actor);
    List<Prepared> prepared = new ArrayList<>(events.size());
    for (Object event : events) {
      if (origins == null) {
        Supplier<Object> copies = copiesOf(event);
        prepared.add(new Prepared(copies.get(), copies));
      } else {
        Value value = serialize(event);
        prepared.add(
            new Prepared(new PreparedEvent(value, origin), () -> value.read(serialization)));
      }
    }
    return prepared;
  }

  /** Returns a copy of an event that also schedules an expiry. */
  PreparedEvent expiring(PreparedEvent event, Ending.Expiry expiry, String service, String key) {
    return new PreparedEvent(
        event.value(),
        event.origin(),
        new FollowUp(
            service,
            key,
            expiry.delay().toMillis(),
            serialize(expiry.event()),
            expiry.event() instanceof FinalExpiry),
        event.indexRows(),
        event.created());
  }

  /** Returns the copies of an event or a state, or the object itself if it has no serializer. */
  Supplier<Object> copiesOf(Object object) {
    if (!hasSerializer(object)) {
      return () -> object;
    }
    Value value = serialize(object);
    return () -> value.read(serialization);
  }

  /** Returns false for an event that only its adapter can store, or that a test never stores. */
  private boolean hasSerializer(Object object) {
    Try<Serializer> serializer = Try.apply(() -> serialization.findSerializerFor(object));
    return serializer.isSuccess() && !(serializer.get() instanceof DisabledJavaSerializer);
  }

  private Value serialize(Object object) {
    return StoringService.runAs(actor.path(), () -> Value.of(object, serialization));
  }

  /** Returns the stored fields that a recovered event or state lacks. */
  List<String> ignoredFieldsOf(Object recovered) {
    return own == null ? List.of() : own.ignoredFieldsOf(recovered);
  }
}
