package io.actormesh.runtime.events;

import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of a node, and the operations on the consumers of the whole mesh. The latter work
 * through the database, on any node that hosts a service with stored state. No method blocks. A
 * stage fails with {@link IllegalArgumentException} if the consumer is not registered. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface Consumers {

  /**
   * The instance label that lists the consumers that a host of a service runs, separated by commas.
   * Every host whose database supports consumers publishes it, even if the list is empty.
   */
  String LABEL = "actormesh.consumers";

  /**
   * Registers a consumer in the database, unless it is registered already, and starts delivering
   * the events of this node's partitions. May be called before or after the source service has
   * started on this node. If the database is unreachable, the registration is retried in the
   * background.
   *
   * @return a stage that completes when the consumer is registered
   * @throws IllegalArgumentException if this node does not host the source service, or already runs
   *     a consumer with this name
   */
  CompletionStage<Done> add(ConsumerSettings settings, EventProcessor processor);

  /**
   * Adds a consumer like {@link #add(ConsumerSettings, EventProcessor)}, which is invalid unless
   * the source can persist an event of each given type.
   */
  default CompletionStage<Done> add(
      ConsumerSettings settings, List<Class<?>> types, EventProcessor processor) {
    return add(settings, processor);
  }

  /** Returns a condition that becomes true at the next promotion or restore of the database. */
  BooleanSupplier watchDiscards();

  /**
   * Returns the token of this node's current tenure for a key. It changes whenever this node may
   * have missed or forgotten an attempt. If an event stores the token and an attempt to deliver it
   * has the same one, the event's recorded failures are all of its earlier attempts. Takes no lock.
   *
   * @return the token, or {@link RetryState#NO_TENURE} while the consumer is not running
   */
  long tenure(String consumer, String key);

  /** Returns the lanes of a consumer, or {@link LaneSettings#NONE} unless it runs on this node. */
  LaneSettings lanes(String consumer);

  /** Returns the number of attempts that have timed out on this node and hold a slot, by lane. */
  Map<String, Integer> overruns(String consumer);

  /** Notifies a lane's node of new limits or a resumption. The message may be lost. */
  void wakeLane(String consumer, String lane);

  /** Stops a consumer on this node, if it runs. Its registration and pending events remain. */
  CompletionStage<Done> stop(String consumer);

  /**
   * Deletes the registration and the pending events of a consumer. The stage fails with {@link
   * IllegalStateException} if a node still runs the consumer.
   */
  CompletionStage<Done> remove(String consumer);

  /** Returns the counters of the consumers that run on this node. */
  List<ConsumerStats> stats();

  /**
   * Returns the status of all registered consumers, ordered by name, including those that no node
   * runs. The list is empty if this node has no database.
   */
  CompletionStage<List<ConsumerStatus>> status();

  /** Returns the same consumers as {@link #status}, with zero for all counts. Reads no backlog. */
  CompletionStage<List<ConsumerStatus>> statusWithoutCounts();

  /** Returns the first page of the keys whose first pending event has failed. */
  default CompletionStage<List<ParkedKey>> parked(String consumer, int limit) {
    return parked(consumer, "", limit);
  }

  /**
   * Returns up to {@code limit} keys whose first pending event has failed, in ascending order.
   *
   * @param after the last key of the previous page, or an empty string for the first page
   */
  CompletionStage<List<ParkedKey>> parked(String consumer, String after, int limit);

  /**
   * Ends the backoff of a parked key, or of all parked keys if the key is null. The node that holds
   * the key retries it within about a second.
   *
   * @return a stage with the number of affected keys
   */
  CompletionStage<Integer> retry(String consumer, @Nullable String key);

  /**
   * Acknowledges the event at which a key is parked, without delivering it. {@link Long#MAX_VALUE}
   * acknowledges all pending events of the key, even if it is not parked, so that it can be erased.
   *
   * @return a stage with false if the key is not parked at this sequence number, or has no pending
   *     events
   */
  CompletionStage<Boolean> skip(String consumer, String key, long sequenceNumber);

  /** Applies a change. The stage has the number of affected events or keys. */
  CompletionStage<Integer> change(
      String consumer, ConsumerChange change, String key, long sequenceNumber);

  /** Runs a blocking query of the database for a consumer, on the blocking executor. */
  <T> CompletionStage<T> query(
      String consumer, BiFunction<ConsumerStore, RegisteredConsumer, T> query);
}
