package io.actormesh.runtime.reminder;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An implementation of {@link Reminders} that persists the reminders in a {@link ReminderStore}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StoredReminders<C> implements Reminders<C> {

  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  /** The maximum length of a reminder name, which is the width of its database column. */
  private static final int MAX_NAME_LENGTH = 100;

  private final String service;
  private final ReminderMessages<C> messages;
  private final ReminderStore store;
  private final OrderedWrites writes;
  private final InstantSource clock;
  private final ActorRef<?> placeholderReplyTo;
  private final Runnable beforeChange;
  private final @Nullable DeliveryReminders delivery;
  private final @Nullable String entityKey;

  /**
   * Creates the reminders of a service.
   *
   * @param keyField the message component that contains the entity key, or {@code
   *     HeldPartitions.NO_FIELD}
   * @param clock the clock by which reminders are due, which may block
   * @param placeholderReplyTo the reply reference that is used to build a message for storage; the
   *     real one is supplied on delivery
   * @param beforeChange runs on the calling thread, and throws to refuse a change
   */
  public StoredReminders(
      ServiceContract<C> contract,
      String keyField,
      ReminderStore store,
      OrderedWrites writes,
      InstantSource clock,
      ActorRef<?> placeholderReplyTo,
      Runnable beforeChange) {
    this.service = contract.name();
    this.messages = new ReminderMessages<>(contract, keyField);
    this.store = store;
    this.writes = writes;
    this.clock = clock;
    this.placeholderReplyTo = placeholderReplyTo;
    this.beforeChange = beforeChange;
    this.delivery = null;
    this.entityKey = null;
  }

  private StoredReminders(
      StoredReminders<C> source,
      Runnable beforeChange,
      @Nullable DeliveryReminders delivery,
      @Nullable String entityKey) {
    this.service = source.service;
    this.messages = source.messages;
    this.store = source.store;
    this.writes = source.writes;
    this.clock = source.clock;
    this.placeholderReplyTo = source.placeholderReplyTo;
    this.beforeChange = beforeChange;
    this.delivery = delivery;
    this.entityKey = entityKey;
  }

  @Override
  public Reminders<C> forKey(String key) {
    return new StoredReminders<>(this, beforeChange, delivery, Objects.requireNonNull(key, "key"));
  }

  /**
   * Returns a copy for one caller, which shares the codecs of this instance.
   *
   * @param check replaces {@code beforeChange}
   * @param delivery the delivery that schedules the reminders, or null
   */
  public Reminders<C> forCaller(Runnable check, @Nullable DeliveryReminders delivery) {
    return new StoredReminders<>(this, check, delivery, entityKey);
  }

  @Override
  public <R> CompletionStage<Done> at(
      String name, Instant time, Function<ActorRef<R>, ? extends C> message) {
    ReminderMessages.Encoded encoded = encode(name, message);
    String type =
        message instanceof MessageInLane<?, ?> inLane
            ? StoredReminder.typeInLane(service, inLane.lane(), encoded.type())
            : encoded.type();
    Occurrence proposed = new Occurrence(time.toEpochMilli(), type, encoded.bytes());
    CompletionStage<Occurrence> occurrence =
        delivery == null || encoded.idempotent()
            ? completedFuture(proposed)
            : delivery.first(encoded.key(), name, proposed);
    return writes.submit(service, encoded.key(), occurrence, it -> put(encoded.key(), name, it, 0));
  }

  @Override
  public <R> CompletionStage<Done> every(
      String name, Duration interval, Function<ActorRef<R>, ? extends C> message) {
    if (interval.compareTo(MIN_INTERVAL) < 0) {
      throw new IllegalArgumentException(
          "interval: "
              + interval
              + " (expected: at least 1 second; use an actor timer for shorter intervals)");
    }
    long intervalMillis = interval.toMillis();
    ReminderMessages.Encoded encoded = encode(name, message);
    return writes.submit(
        service,
        encoded.key(),
        () ->
            put(
                encoded.key(),
                name,
                new Occurrence(clock.millis() + intervalMillis, encoded.type(), encoded.bytes()),
                intervalMillis));
  }

  @Override
  public <R> CompletionStage<Done> daily(
      String name, LocalTime time, ZoneId zone, Function<ActorRef<R>, ? extends C> message) {
    return onCalendar(name, CalendarSchedule.daily(time, zone), encode(name, message));
  }

  @Override
  public <R> CompletionStage<Done> cron(
      String name, String expression, ZoneId zone, Function<ActorRef<R>, ? extends C> message) {
    return onCalendar(name, CalendarSchedule.cron(expression, zone), encode(name, message));
  }

  private CompletionStage<Done> onCalendar(
      String name, CalendarSchedule schedule, ReminderMessages.Encoded encoded) {
    String type = StoredReminder.calendarPrefix(schedule.toString()) + encoded.type();
    var undated =
        new StoredReminder(service, encoded.key(), name, 0, 0, 0, 0, type, encoded.bytes());
    return writes.submit(
        service,
        encoded.key(),
        () -> {
          store.putKeepingOccurrence(schedule.advance(undated, clock.millis()));
          return Done.getInstance();
        });
  }

  /** Encodes the message of a reminder, and throws if it must not be scheduled. */
  @SuppressWarnings("unchecked") // The placeholder ignores replies of any type.
  private <R> ReminderMessages.Encoded encode(
      String name, Function<ActorRef<R>, ? extends C> message) {
    ReminderMessages.Encoded encoded =
        messages.encode(message.apply((ActorRef<R>) placeholderReplyTo), entityKey);
    requireName(name);
    beforeChange.run();
    return encoded;
  }

  private Done put(String key, String name, Occurrence occurrence, long intervalMillis) {
    store.put(
        new StoredReminder(
            service,
            key,
            name,
            occurrence.dueMillis(),
            intervalMillis,
            occurrence.dueMillis(),
            0,
            occurrence.type(),
            occurrence.message()));
    return Done.getInstance();
  }

  @Override
  public CompletionStage<Done> cancel(String key, String name) {
    beforeChange.run();
    return writes.submit(
        service,
        key,
        () -> {
          requireName(name);
          store.remove(service, key, name);
          return Done.getInstance();
        });
  }

  private static void requireName(String name) {
    if (name.isBlank()
        || name.length() > MAX_NAME_LENGTH
        || name.codePoints().anyMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE)) {
      throw new IllegalArgumentException(
          "name: '"
              + name
              + "' (expected: 1 to "
              + MAX_NAME_LENGTH
              + " characters, without U+0000 and unpaired surrogates)");
    }
  }
}
