package io.actormesh.runtime.reminder;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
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
    this.entityKey = null;
  }

  private StoredReminders(
      StoredReminders<C> source, Runnable beforeChange, @Nullable String entityKey) {
    this.service = source.service;
    this.messages = source.messages;
    this.store = source.store;
    this.writes = source.writes;
    this.clock = source.clock;
    this.placeholderReplyTo = source.placeholderReplyTo;
    this.beforeChange = beforeChange;
    this.entityKey = entityKey;
  }

  @Override
  public Reminders<C> forKey(String key) {
    return new StoredReminders<>(this, beforeChange, Objects.requireNonNull(key, "key"));
  }

  /** Returns a copy with another {@code beforeChange}, which shares the codecs of this instance. */
  public Reminders<C> checkedBy(Runnable check) {
    return new StoredReminders<>(this, check, entityKey);
  }

  @Override
  public <R> CompletionStage<Done> at(
      String name, Instant time, Function<ActorRef<R>, ? extends C> message) {
    long dueMillis = time.toEpochMilli();
    return put(name, () -> dueMillis, 0, message);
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
    return put(name, () -> clock.millis() + intervalMillis, intervalMillis, message);
  }

  @SuppressWarnings("unchecked") // The placeholder ignores replies of any type.
  private <R> CompletionStage<Done> put(
      String name,
      LongSupplier dueTime,
      long intervalMillis,
      Function<ActorRef<R>, ? extends C> message) {
    ReminderMessages.Encoded encoded =
        messages.encode(message.apply((ActorRef<R>) placeholderReplyTo), entityKey);
    String validName = requireName(name);
    return run(
        encoded.key(),
        () -> {
          long dueMillis = dueTime.getAsLong();
          store.put(
              new StoredReminder(
                  service,
                  encoded.key(),
                  validName,
                  dueMillis,
                  intervalMillis,
                  dueMillis,
                  0,
                  encoded.type(),
                  encoded.bytes()));
        });
  }

  @Override
  public CompletionStage<Done> cancel(String key, String name) {
    return run(key, () -> store.remove(service, key, requireName(name)));
  }

  private CompletionStage<Done> run(String key, Runnable task) {
    beforeChange.run();
    return writes.submit(
        service,
        key,
        () -> {
          task.run();
          return Done.getInstance();
        });
  }

  private static String requireName(String name) {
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
    return name;
  }
}
