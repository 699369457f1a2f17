package io.actormesh.runtime.state;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The registry of event consumers, and the events that each consumer has not yet acknowledged.
 *
 * <p>The database marks an event as pending in the statement that inserts it, whichever node writes
 * it. A node that does not declare a registered consumer therefore cannot cause a skipped event.
 * The events of one key commit in the order of their sequence numbers.
 *
 * <p>All methods except {@link #listen} block, are thread-safe, and throw {@link
 * StoreUnavailableException} if the database fails. Every method can be repeated after a failure.
 */
public interface ConsumerStore {

  /** The maximum time to wait for {@link #nextCheck}, after which its values are unknown. */
  Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

  /**
   * An acknowledgement of consecutive events of one key.
   *
   * @param first the sequence number of the first event that has not been acknowledged before.
   *     Merge a failed acknowledgement into the next one; otherwise its events stay pending
   * @param last the last handled event. The acknowledgement is ignored if the key has been erased
   *     since that event was written
   */
  record Acknowledgement(String key, long first, EventPosition last) {}

  /** Work that commits together with acknowledgements. */
  interface Transaction {

    /**
     * Runs the work. It must neither commit nor close the connection.
     *
     * @param acknowledged the keys whose first event was still pending. The acknowledgements of the
     *     other keys had no effect, and their events must not be applied
     */
    void run(Connection connection, Set<String> acknowledged) throws SQLException;
  }

  /** A receiver of changes that this node has committed. Its methods must not block. */
  interface Listener {

    /**
     * Receives the events of one write after its commit, and before the entity learns of it. The
     * calls for one key are in order. There is no call for a write whose outcome is unknown, so the
     * receiver must also poll {@link #pendingPartitions}.
     *
     * @param events consecutive events of one key; never empty
     * @param contiguous whether every earlier event of the key either does not exist or belongs to
     *     an unbroken series of calls that ends with the previous call for this key. If false,
     *     earlier events may be pending, for example after a late commit by the key's former owner;
     *     see {@link #firstPending}
     */
    void onCommitted(List<StoredEvent> events, boolean contiguous);

    /** Reports that a key was erased. Its next event has the sequence number 1. */
    void onErased(String key);
  }

  /** The registration of a {@link Listener}. */
  interface Subscription {
    void cancel();
  }

  /**
   * Registers a consumer if necessary, and advances an incomplete registration for up to about one
   * second. Call this method repeatedly, with a pause, until the result is {@linkplain
   * RegisteredConsumer#active active}, and deliver no event before that. Several nodes may register
   * a consumer concurrently, and any of them resumes after a crash. The first call creates the
   * tables if the settings allow.
   *
   * <p>New events are captured as soon as this method has returned once. If the partition count
   * differs from the registered one, the pending events are assigned to the new partitions.
   *
   * @throws IllegalArgumentException if the name is registered for another source, or the tables
   *     are missing or unusable; repeating the call does not help, and the message includes the fix
   */
  RegisteredConsumer register(ConsumerRegistration registration);

  /**
   * Returns all registered consumers in the order of their names, including those that this node
   * does not declare. The list is empty if the tables do not exist.
   */
  List<RegisteredConsumer> consumers();

  /** Returns the consumer with this name, or empty if it is not registered. */
  default Optional<RegisteredConsumer> find(String name) {
    return consumers().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /**
   * Stops capturing events for a consumer and frees its name. {@link #cleanUp} deletes its pending
   * events. A later registration of the name creates a consumer with another ID.
   *
   * @return whether the consumer was registered
   */
  boolean retire(String name);

  /** Returns the subset of {@code partitions} that has pending events, using one query. */
  BitSet pendingPartitions(RegisteredConsumer consumer, BitSet partitions);

  /**
   * Returns the keys of a partition that have pending events, in ascending order. The result has
   * fewer than {@code limit} keys only at the end of the partition.
   *
   * @param afterKey the last key of the previous page, or an empty string for the first page
   */
  List<PendingKey> pendingKeys(
      RegisteredConsumer consumer, int partition, String afterKey, int limit);

  /** Returns the lowest pending event of each key. Keys without pending events are omitted. */
  Map<String, PendingKey> firstPending(RegisteredConsumer consumer, Collection<String> keys);

  /** Returns whether an event is the first pending event of its key, and has failed. */
  default boolean isFailingAt(RegisteredConsumer consumer, String key, long sequenceNumber) {
    PendingKey pending = firstPending(consumer, List.of(key)).get(key);
    return pending != null && pending.first() == sequenceNumber && pending.failure().isPresent();
  }

  /**
   * Returns at most {@code limit} pending events of a key in order, including events that the
   * entity has deleted in the meantime. The list is empty only if no such event is pending.
   *
   * @param after {@link EventPosition#START} to read from the lowest pending event, or the last
   *     handled event to omit events whose acknowledgement is still outstanding. A position from
   *     before an erasure of the key has the same effect as {@code START}
   * @throws IllegalStateException if pending events are missing from the journal
   */
  List<StoredEvent> events(RegisteredConsumer consumer, String key, EventPosition after, int limit);

  /**
   * Acts like {@link #events} for the lowest pending event alone, but never reuses what another
   * consumer has read, because an operator may have repaired the event.
   */
  List<StoredEvent> eventForRetry(RegisteredConsumer consumer, String key);

  /** Acknowledges events. The list contains each key at most once. */
  void acknowledge(RegisteredConsumer consumer, List<Acknowledgement> acknowledgements);

  /**
   * Acknowledges events and then runs {@code work} in the same transaction. The transaction
   * excludes concurrent acknowledgements of the same events and the erasure of their keys, but
   * never blocks an entity's write. If {@code work} throws, nothing is acknowledged.
   */
  void acknowledge(
      RegisteredConsumer consumer, List<Acknowledgement> acknowledgements, Transaction work);

  /**
   * Stores the failure of a pending event, replacing an earlier one. The failure is removed when
   * the event is acknowledged or skipped. Errors are truncated to 1,000 characters.
   */
  void recordFailure(RegisteredConsumer consumer, String key, DeliveryFailure failure);

  /**
   * Returns the keys that have a stored failure, in ascending order.
   *
   * @param afterKey the last key of the previous page, or an empty string for the first page
   */
  List<PendingKey> failingKeys(RegisteredConsumer consumer, String afterKey, int limit);

  /**
   * Makes the next attempt of a failing key due immediately, by setting it to the epoch.
   *
   * @return whether the key has a stored failure
   */
  boolean retry(RegisteredConsumer consumer, String key);

  /** Calls {@link #retry} for every failing key, and returns the number of keys. */
  int retryAll(RegisteredConsumer consumer);

  /**
   * Discards the pending events of a key up to and including a sequence number, without reading
   * them. {@link Long#MAX_VALUE} discards all of them.
   *
   * @return the number of discarded events
   */
  long skip(RegisteredConsumer consumer, String key, long upTo);

  /** Counts the backlog of a consumer across all partitions. */
  Counted<ConsumerBacklog> backlog(RegisteredConsumer consumer, Instant deadline);

  /** Counts the backlog of a consumer without a deadline. */
  default ConsumerBacklog backlog(RegisteredConsumer consumer) {
    return backlog(consumer, Counted.NO_DEADLINE).value();
  }

  /**
   * Performs deferred work for up to about one second: it deletes the pending events of retired
   * consumers, and the events whose deletion had to wait for a consumer. Call it every few seconds.
   *
   * @return whether more work is ready
   * @throws IllegalArgumentException if a trigger that registered consumers need is missing
   */
  boolean cleanUp();

  /**
   * Reports this node's commits and erasures for a source to a listener. While a source has a
   * listener, a write by one of its entities fails if the persistence ID lacks the source's prefix,
   * because no consumer would receive the event.
   */
  Subscription listen(EventSource source, Listener listener);

  /** Returns the IDs of the paused consumers. */
  Set<Integer> paused();

  /** Records whether a consumer is paused. Its events are captured in either case. */
  void setPaused(RegisteredConsumer consumer, boolean paused);

  /**
   * Makes the handled events of a key pending again, and deletes the key's row if the consumer is a
   * view. No node may be delivering the key.
   *
   * @param from the first sequence number
   * @return the number of events that have become pending
   */
  long redeliver(RegisteredConsumer consumer, String key, long from);

  /** Acts like {@link #retry}, but also requests a reevaluation in the retry state. */
  boolean reevaluate(RegisteredConsumer consumer, String key);

  /**
   * Returns whether an event from before the given time is pending for a key that is not parked.
   */
  boolean hasProgressingEvents(RegisteredConsumer consumer, Instant before);

  /** Returns the index of the workflows whose steps the consumers of this store run. */
  WorkflowIndex workflows();

  /** Returns the lanes of the consumers of this store. */
  LaneStore lanes();

  /**
   * Returns whether the node's last check of the database has found no pending event of a consumer.
   * Does not block.
   */
  boolean hadNothingPending(RegisteredConsumer consumer);

  /**
   * Returns a value, as of the node's last check of the database, that changes with the results of
   * {@link #consumers}, {@link #paused} and {@link #cleanUp}. Does not block.
   *
   * @return empty if the value is unknown, or if the clean-up has work
   */
  Optional<String> version();

  /** Returns a new future that completes when the node has next checked the database. */
  CompletableFuture<Boolean> nextCheck();
}
