package io.actormesh.runtime.events;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.lane.LaneLimits;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The declaration of a named consumer of the events of a keyed, event-sourced service. Pass it to
 * {@code MeshNodeBuilder.consume} together with a handler. Immutable.
 *
 * <p>A consumer receives each event at least once, and the events of one key in order. Different
 * keys are handled concurrently. If the handler fails, the event is retried with exponential
 * backoff, and only the later events of the same key wait for it.
 *
 * <p>The name identifies the consumer in the database. It has 1 to 100 characters from {@code a-z},
 * {@code 0-9}, {@code -}, {@code _} and {@code .}, starts with a letter or digit, and is unique in
 * the mesh. The starting point applies only when the name is first registered; afterward, the
 * consumer resumes where it stopped.
 *
 * <h2>Retries</h2>
 *
 * <p>First retries use at most a quarter of the concurrency, and later ones half. A failure belongs
 * to the <i>group</i> of the service whose call has caused it. All other failures, and first
 * attempts, share one group. In a workflow, each step and each compensation is a group. Groups take
 * turns, and each has its own outage backoff on each node:
 *
 * <ul>
 *   <li>After 200 failures of at least eight keys without a successful retry, the group is limited
 *       to four retries per second. Half of them go to the keys whose failures started most
 *       recently.
 *   <li>A first attempt, a first retry and a retry that an operator requests are exempt, and do not
 *       wait for other retries.
 *   <li>Each successful retry allows 16 further retries. After an outage, it also ends the backoff
 *       of two other keys. The rate therefore doubles with each success after an outage, while the
 *       recovery of a single key causes only a few calls.
 * </ul>
 *
 * <h2>Memory</h2>
 *
 * <p>A node keeps up to 16 MiB of events in memory for each consumer, including those in flight,
 * and at most 1/32 of the heap. Up to three reads in progress add 1 MiB plus one event each, and
 * only one read runs if the events are large. While hanging deliveries of large events fill this
 * memory, the backlog waits for their timeout.
 *
 * <p>The consumers and views of a service share the decoding of an event on each node. Each
 * receives its own copy of the event's lists, maps, arrays and classes other than records. Copying
 * runs the constructors and type conversions of the values that contain them. If a custom
 * serializer returns a mutable event, it runs for each consumer, because only it can make such a
 * copy. Consumers that read the same events from the database within 10 seconds, from a backlog or
 * when a lane's turn comes, also share the payloads, of which a node keeps up to 8 MiB. Each
 * consumer still queries which of its events are pending, so it receives no erased event from that
 * memory. A retry reads its event again, because an operator may have repaired it.
 *
 * <h2>Event adapters</h2>
 *
 * <p>Events are read as in a recovery: tags are removed, and the journal's adapters run before the
 * behavior's {@code EventAdapter}. The events from one stored event are retried together. If the
 * adapter has fields, the node briefly starts each key's behavior to obtain it, so prefer a
 * constant adapter.
 *
 * @param <E> the type of the events that the handler receives. Events of other types are
 *     acknowledged without calling the handler
 */
public final class EventConsumer<E> {
  private final ConsumerSettings settings;
  private final Class<E> type;

  private EventConsumer(ConsumerSettings settings, Class<E> type) {
    this.settings = settings;
    this.type = requireNonNull(type, "type");
  }

  /**
   * Returns a consumer of the events that are persisted after its first registration.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static <E> EventConsumer<E> fromNow(
      String name, ServiceContract<?> source, Class<E> type) {
    return new EventConsumer<>(ConsumerSettings.of(name, source.name(), false), type);
  }

  /**
   * Returns a consumer of all events that the journal contains at its first registration, and of
   * all later events.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static <E> EventConsumer<E> fromBeginning(
      String name, ServiceContract<?> source, Class<E> type) {
    return new EventConsumer<>(ConsumerSettings.of(name, source.name(), true), type);
  }

  /**
   * Returns a copy that handles at most the given number of keys concurrently on each node. By
   * default, 64 keys are handled concurrently, and up to 960 deliveries that have taken more than
   * 500 ms do not count.
   *
   * <p>The default of 960 applies to each failure group. With this method, the limit is exact: a
   * hanging handler occupies its slot until its timeout, so choose a short timeout for a handler
   * that may hang.
   *
   * @throws IllegalArgumentException if the value is not between 1 and 1,024
   */
  public EventConsumer<E> withConcurrency(int keys) {
    return new EventConsumer<>(settings.withConcurrency(keys), type);
  }

  /**
   * Returns a copy whose handler may take the given time per event. After the timeout, the delivery
   * counts as failed and is retried. The default is 30 seconds.
   *
   * <p>The handler's calls end by the timeout, but the handler is not canceled. A thread that is
   * still blocked 10 seconds later is interrupted, and its node does not retry the key until the
   * thread returns. While 256 threads of a failure group are blocked beyond their timeout, or
   * retain a sixteenth of the heap, the group's deliveries on that node fail.
   *
   * @throws IllegalArgumentException if the timeout is not between 1 millisecond and 1 hour
   */
  public EventConsumer<E> withTimeout(Duration timeout) {
    return new EventConsumer<>(settings.withTimeout(timeout), type);
  }

  /**
   * Returns a copy whose keys belong to lanes. The lanes take turns, and each has its own limits in
   * the whole mesh. A key's lane is its prefix before the first separator, or the whole key if it
   * has none. With {@code ":"}, the key {@code acme:order-7} belongs to the lane {@code acme}.
   *
   * <p>A key is parked unless the name of its lane has 1 to 100 characters. Events of other types
   * than the declared one use no turn. The handler runs on the node that holds the lane, which need
   * not hold the key. The Javadoc of {@link LaneLimits} has the limits of that node.
   *
   * @param limits the default limits of each lane
   * @throws IllegalArgumentException if the separator does not have 1 to 10 characters
   */
  public EventConsumer<E> withLanes(String separator, LaneLimits limits) {
    return new EventConsumer<>(
        settings.withLanes(LaneSettings.byKeyPrefix(separator, type, limits)), type);
  }

  /** Returns the name of the consumer. */
  public String name() {
    return settings.name();
  }

  /**
   * Returns the type of the events that the handler receives.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Class<E> type() {
    return type;
  }

  /**
   * Returns the settings of the delivery.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ConsumerSettings settings() {
    return settings;
  }

  @Override
  public String toString() {
    return "consumer " + settings.name() + " of " + settings.service();
  }
}
