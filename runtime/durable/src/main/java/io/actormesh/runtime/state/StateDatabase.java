package io.actormesh.runtime.state;

import io.actormesh.runtime.state.view.ViewStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * Direct access to the database of a {@link StateStore}, through the connection pool that the
 * actors use. All methods except {@link #pool} block, and throw {@link IllegalStateException} if
 * the database fails.
 */
public interface StateDatabase {

  /** An event that a consumer has handled, and that an erasure acknowledges if it is the last. */
  record Handled(String consumer, long sequenceNumber) {
    public static final Handled NONE = new Handled("", 0);
  }

  /** The entity that an erasure deletes. */
  record Erasure(String service, String key, String persistenceId, Handled handled) {}

  /** The result of a run of an erasure, which must be repeated unless it is complete. */
  record Erased(int rows, boolean complete) {}

  /** A serialized event or durable state. */
  record Row(
      long sequenceNumber,
      Instant time,
      int serializer,
      String manifest,
      ByteString bytes,
      boolean durableState) {}

  /**
   * The state of the connection pool.
   *
   * @param waiting the number of threads that are waiting for a connection
   */
  record PoolStats(int active, int idle, int waiting) {}

  /**
   * Verifies that actors can read and write. Creates missing tables if the settings allow it, and
   * replaces the pool's connections if they have become unusable. Also synchronizes the clock.
   *
   * @param inspects whether {@link #warnings} follows, whose queries the check can save
   */
  void check(DatabaseClock clock, boolean inspects);

  PoolStats pool();

  /**
   * Returns the persistence IDs that start with {@code prefix} and sort after {@code after}, in
   * ascending order.
   */
  List<String> persistenceIds(String prefix, String after, int limit);

  /**
   * Returns one stored entity for each persistence ID prefix, from the journal and from the durable
   * states. Each entity costs one index lookup.
   *
   * @param after the text after which the persistence IDs sort
   * @param limit the maximum number of entities from each table
   */
  List<PrefixSample> samplePrefixes(String after, int limit);

  /** Returns an actor's durable state, or its events from a sequence number up to about 256 KiB. */
  List<Row> read(String persistenceId, long from, int limit);

  /**
   * Deletes an entity's events, snapshots, state, reminders, idempotency keys and rows in views. A
   * small entity takes one transaction. A large one takes several, and cannot recover until the
   * last. Fails if there is an {@linkplain #erasureObstacle obstacle}.
   *
   * @param maxTime the time after which no further transaction starts
   */
  Erased erase(Erasure erasure, Duration maxTime);

  /** Continues an erasure. Leaves the entity alone if another run has completed the erasure. */
  Erased resumeErasure(Erasure erasure, Duration maxTime);

  /** Returns the operations for expired and deleted entities, without accessing the database. */
  LifecycleStore lifecycle();

  /** Returns keys of a service whose erasure has been incomplete since the last check. */
  List<String> incompleteErasures(String service);

  /** Returns the snapshots of entities that are pure functions, without accessing the database. */
  StoredSnapshots snapshots();

  /** Returns the stored schemas of the services, without accessing the database. */
  SchemaStore schemas();

  /** Deletes an actor's idempotency keys whose outcome is unknown, and returns their number. */
  int releaseKeys(String persistenceId);

  /**
   * Deletes all events, snapshots, durable state, reminders, idempotency keys, pending events and
   * rows of views. The registrations of consumers and views, and the markers of nodes, remain. Only
   * the test kit calls this method.
   *
   * @return whether the database was already empty
   */
  boolean clear();

  /** Returns the problems that {@link #check} tolerates, because they affect only some features. */
  List<String> warnings();

  /**
   * Returns the reason why an actor cannot be erased now, such as events that a consumer has not
   * yet received, or empty if it can be erased.
   */
  default Optional<String> erasureObstacle(String persistenceId, Handled handled) {
    return Optional.empty();
  }

  /**
   * Returns the store of event consumers, without accessing the database.
   *
   * @throws IllegalArgumentException if the database or the journal does not support consumers
   */
  default ConsumerStore consumers() {
    throw new IllegalArgumentException(
        "Event consumers require the Actormesh journal on PostgreSQL or H2");
  }

  /**
   * Applies the journal's event adapters ({@code jdbc-journal.event-adapters}) to a deserialized
   * event, as a replay does. Does not access the database.
   */
  default List<Object> fromJournal(Object event, String adapterManifest) {
    return List.of(event);
  }

  /**
   * Returns the store of views, without accessing the database.
   *
   * @throws IllegalArgumentException if the database or the journal does not support views
   */
  default ViewStore views() {
    throw new IllegalArgumentException("Views require the Actormesh journal on PostgreSQL or H2");
  }
}
