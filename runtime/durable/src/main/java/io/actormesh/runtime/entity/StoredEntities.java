package io.actormesh.runtime.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.reminder.OrderedWrites;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateDatabase.Erased;
import io.actormesh.runtime.state.StateDatabase.Erasure;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.time.Timers;
import java.io.NotSerializableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.pekko.Done;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads and deletes the stored data of a keyed service's entities.
 *
 * @param persistenceIds resolves a key to its persistence ID, or to empty if its behavior is not
 *     persistent
 * @param deliverable tests whether the service can deliver reminders of a stored type
 * @param blocking the executor for blocking database calls
 * @hidden
 */
@ApiStatus.Internal
public record StoredEntities(
    String service,
    Function<String, CompletionStage<Optional<String>>> persistenceIds,
    StateDatabase database,
    StateSerializer serializer,
    ReminderStore reminderStore,
    OrderedWrites reminderWrites,
    Predicate<String> deliverable,
    Executor blocking,
    Timers timers) {

  /**
   * The maximum page size in bytes. A reply must fit into one cluster message (256 KiB by default).
   */
  private static final int MAX_PAGE_BYTES = 128 * 1024;

  /** The estimated encoded size of a page element in bytes, excluding its strings. */
  private static final int ELEMENT_OVERHEAD = 128;

  /** An erasure waits for pending events for 3 seconds: 30 checks that are 100 ms apart. */
  private static final int MAX_ERASURE_CHECKS = 30;

  private static final Duration ERASURE_CHECK_INTERVAL = Duration.ofMillis(100);

  /** The duration of one run of an erasure, which ends well before its request times out. */
  private static final Duration ERASURE_RUN = Duration.ofSeconds(4);

  /**
   * Sample keys that are used to derive the persistence ID prefix. Two are needed because a factory
   * may accept only numbers or only UUIDs.
   */
  private static final String NUMERIC_KEY = "735502673";

  private static final String UUID_KEY = "73550267-0000-4000-8000-000000000000";

  CompletionStage<List<String>> keys(String after, int limit) {
    return idPrefix(NUMERIC_KEY)
        .exceptionallyCompose(rejected -> idPrefix(UUID_KEY))
        .thenApplyAsync(
            prefix ->
                database.persistenceIds(prefix, prefix + after, limit).stream()
                    .map(id -> id.substring(prefix.length()))
                    .toList(),
            blocking)
        .thenApply(keys -> page(keys, StoredEntities::utf8Length));
  }

  private CompletionStage<String> idPrefix(String key) {
    return persistenceId(key)
        .thenApply(
            id -> {
              if (!id.endsWith(key) || id.equals(key)) {
                throw new IllegalArgumentException(
                    "Cannot list the keys of "
                        + service
                        + ": its persistence id for the key "
                        + key
                        + " is '"
                        + id
                        + "' (expected: a constant prefix followed by the key)");
              }
              return id.substring(0, id.length() - key.length());
            });
  }

  CompletionStage<List<EntityEvent>> events(String key, long from, int limit) {
    return persistenceId(key)
        .thenApplyAsync(
            id -> database.read(id, from, limit).stream().map(this::event).toList(), blocking)
        .thenApply(
            events ->
                page(events, event -> utf8Length(event.json() + event.type() + event.problem())));
  }

  private EntityEvent event(StateDatabase.Row row) {
    String problem;
    try {
      if (row.serializer() == StateSerializer.IDENTIFIER) {
        String json = serializer.toJson(row.bytes().toArrayUnsafe(), row.manifest());
        if (utf8Length(json) <= MAX_PAGE_BYTES) {
          return new EntityEvent(row.sequenceNumber(), row.time(), row.manifest(), json, "");
        }
        problem =
            "The value is "
                + utf8Length(json)
                + " bytes as JSON, which exceeds the limit of "
                + MAX_PAGE_BYTES
                + " bytes.";
      } else {
        problem =
            "The value was written by serializer "
                + row.serializer()
                + ", not by the Actormesh state serializer.";
      }
    } catch (NotSerializableException | CodecException unreadable) {
      problem = String.valueOf(unreadable.getMessage());
    }
    return new EntityEvent(row.sequenceNumber(), row.time(), row.manifest(), "", problem);
  }

  /** Erases an entity, or a part of it if it is very large. */
  CompletionStage<Erased> erase(String key, StateDatabase.Handled handled) {
    return persistenceId(key)
        .thenCompose(id -> awaitErasable(id, handled, MAX_ERASURE_CHECKS).thenApply(ready -> id))
        .thenApply(id -> new Erasure(service, key, id, handled))
        .thenCompose(
            erasure ->
                reminderWrites.submit(service, key, () -> database.erase(erasure, ERASURE_RUN)));
  }

  CompletionStage<Erased> resumeErasure(String key) {
    return persistenceId(key)
        .thenApply(id -> new Erasure(service, key, id, StateDatabase.Handled.NONE))
        .thenCompose(
            erasure ->
                reminderWrites.submit(
                    service, key, () -> database.resumeErasure(erasure, ERASURE_RUN)));
  }

  /** Waits for consumers to acknowledge the entity's last events, and fails if they do not. */
  private CompletionStage<Boolean> awaitErasable(
      String id, StateDatabase.Handled handled, int checks) {
    Executor executor =
        checks == MAX_ERASURE_CHECKS
            ? blocking
            : timers.delayedExecutor(ERASURE_CHECK_INTERVAL, blocking);
    return CompletableFuture.supplyAsync(() -> database.erasureObstacle(id, handled), executor)
        .thenCompose(
            obstacle -> {
              if (obstacle.isEmpty()) {
                return CompletableFuture.completedStage(true);
              }
              return checks > 1
                  ? awaitErasable(id, handled, checks - 1)
                  : CompletableFuture.failedStage(new IllegalStateException(obstacle.get()));
            });
  }

  CompletionStage<List<EntityReminder>> reminders(String key, int limit) {
    return CompletableFuture.supplyAsync(() -> reminderStore.list(service, key, limit), blocking)
        .thenApply(stored -> stored.stream().map(this::reminder).toList())
        .thenApply(
            all ->
                page(
                    all,
                    reminder ->
                        utf8Length(
                            reminder.key()
                                + reminder.name()
                                + reminder.schedule()
                                + reminder.type())));
  }

  private EntityReminder reminder(StoredReminder stored) {
    return new EntityReminder(
        stored.key(),
        stored.name(),
        Instant.ofEpochMilli(stored.dueMillis()),
        Duration.ofMillis(Math.max(0, stored.everyMillis())),
        stored.schedule(),
        stored.failures(),
        stored.messageType(),
        deliverable.test(stored.messageType()));
  }

  CompletionStage<Done> expire(String key, String reminderName) {
    return CompletableFuture.completedStage(database.lifecycle())
        .thenComposeAsync(store -> store.expire(service, key, reminderName), blocking);
  }

  CompletionStage<Integer> releaseKeys(String key) {
    return persistenceId(key).thenApplyAsync(database::releaseKeys, blocking);
  }

  CompletionStage<Boolean> cancelReminder(String key, String name) {
    return reminderWrites.submit(service, key, () -> reminderStore.remove(service, key, name));
  }

  private CompletionStage<String> persistenceId(String key) {
    String notPersistent =
        "The behavior of "
            + service
            + " does not start as a persistent behavior, so its persistence id is unknown";
    return persistenceIds
        .apply(key)
        .thenApply(id -> id.orElseThrow(() -> new IllegalArgumentException(notPersistent)));
  }

  /** Returns the leading elements that fit into one reply. The first element is always included. */
  private static <T> List<T> page(List<T> elements, ToIntFunction<T> size) {
    List<T> page = new ArrayList<>();
    long bytes = 0;
    for (T element : elements) {
      bytes += size.applyAsInt(element) + ELEMENT_OVERHEAD;
      if (bytes > MAX_PAGE_BYTES && !page.isEmpty()) {
        break;
      }
      page.add(element);
    }
    return page;
  }

  private static int utf8Length(String text) {
    return text.getBytes(UTF_8).length;
  }
}
