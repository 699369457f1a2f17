package io.actormesh.runtime.entity;

import io.actormesh.runtime.entity.verify.VerificationPage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.jetbrains.annotations.ApiStatus;

/**
 * Manages the entities of one keyed service, from any node of the mesh. Thread-safe.
 *
 * <p>A returned stage fails with {@link IllegalArgumentException} if the request is invalid, and
 * with {@link IllegalStateException} if a node, the database or a majority of the mesh is
 * unavailable. It fails with {@code MESH-FORBIDDEN} if an access rule of the service denies the
 * caller. All methods are safe to retry.
 *
 * <p>To determine an entity's persistence ID, a node creates the entity's behavior and stops it
 * before recovery. The service's behavior factory therefore runs once for each method call that
 * reads the database.
 *
 * <p>The factory must return the persistent behavior without waiting for a message. Passivation and
 * erasure give an actor 5 seconds to finish its accepted calls. If it has not stopped after 10
 * seconds, the stage fails and names the node to restart.
 */
public interface Entities {

  /** The maximum page size. */
  int MAX_LIMIT = 500;

  /**
   * Returns a page of the keys that have stored events or state, in the database's sort order. The
   * service's persistence IDs must consist of a constant prefix and the key. Deleted keys are
   * omitted, and increase the time of the query.
   *
   * @param after the last key of the previous page, or an empty string for the first page
   * @param limit the page size, from 1 to {@link #MAX_LIMIT}
   * @return an empty list after the last page
   */
  CompletionStage<List<String>> keys(String after, int limit);

  /**
   * Returns a page of an entity's events, or its durable state as a single element. A page of large
   * events can be shorter than the limit.
   *
   * <p>A value above 128 KiB is omitted.
   *
   * @param from the first sequence number, such as the last one of the previous page plus one
   * @param limit the page size, from 1 to {@link #MAX_LIMIT}
   * @return an empty list after the last page
   */
  CompletionStage<List<EntityEvent>> events(String key, long from, int limit);

  /**
   * Stops an entity's actor once its calls have completed, or after 5 seconds. The stored state is
   * kept, and the next call starts a new actor. Does nothing if the entity has no running actor.
   */
  CompletionStage<Done> passivate(String key);

  /**
   * Passivates an entity and permanently deletes its events, snapshots, durable state and
   * reminders. Calls that arrive in the meantime wait, and are then served by an entity with empty
   * state and sequence number 1. The stage fails while a consumer of the service is being
   * registered. It also fails after about 80 seconds, in which case the erasure continues.
   *
   * <p>If an event handler erases the key of its event, the stage completes with 0 immediately, and
   * the erasure runs after the handler has succeeded. The event must be the key's last one, and
   * only one consumer may erase it. If clients can use the key again, delete it with a decision
   * instead.
   *
   * <p>The erasure waits up to 3 seconds for consumers other than views to handle the key's pending
   * events, and then fails with an error that names the consumer. An entity with more than 2,000
   * rows in a table is erased in steps, during which its calls wait or fail with {@code
   * MESH-STATE-UNAVAILABLE}. After a failure or a crash, such an erasure continues within 20
   * seconds. Its audit log has {@code status=IN_PROGRESS}, and finally {@code status=OK}.
   *
   * @return the number of deleted events, snapshots, states and reminders
   */
  CompletionStage<Integer> erase(String key);

  /**
   * Returns the pending reminders ordered by due time, so overdue reminders are first. For all
   * entities, they are selected from the 10,000 with the earliest attempts.
   *
   * <p>The result includes the pending work of a {@code DurableEntity} as {@code $expiry-<sequence
   * number>} and {@code $erasure-<sequence number>}. A canceled expiry is listed until it is due.
   *
   * @param key an entity's key, or an empty string for the reminders of all entities
   * @param limit the maximum number of results, from 1 to {@link #MAX_LIMIT}
   */
  CompletionStage<List<EntityReminder>> reminders(String key, int limit);

  /** Deletes a reminder, and returns whether it existed. */
  CompletionStage<Boolean> cancelReminder(String key, String name);

  /**
   * Passivates an entity and deletes its idempotency keys whose outcome is unknown, so that their
   * calls can run again. First verify in the entity's events that none of them has taken effect.
   *
   * @return the number of deleted keys
   */
  default CompletionStage<Integer> releaseKeys(String key) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement releaseKeys");
  }

  /**
   * Replays the events of a {@code DurableEntity} from the first one, and compares the result with
   * its snapshots. If one differs, this method discards it and passivates the entity.
   *
   * <p>The stage fails with {@link IllegalStateException} if the entity cannot be verified, for
   * example because its first events have been deleted.
   *
   * <p>The other causes are an event that cannot be read, a fold that throws, and an event with a
   * field that this release ignores, as after a rollback. Such an entity keeps its snapshots.
   *
   * @return a description of the first difference, or empty if there was none
   */
  default CompletionStage<Optional<String>> verify(String key) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement verify");
  }

  /**
   * Starts or continues the verification of one key, or of all keys if there is none.
   *
   * @param cursor the cursor of the previous page, or an empty string
   * @hidden
   */
  @ApiStatus.Internal
  default CompletionStage<VerificationPage> verifyPage(Optional<String> key, String cursor) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement verify");
  }
}
