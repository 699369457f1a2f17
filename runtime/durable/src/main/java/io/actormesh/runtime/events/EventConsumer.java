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
   * @throws IllegalArgumentException if the value is not between 1 and 1,024
   */
  public EventConsumer<E> withConcurrency(int keys) {
    return new EventConsumer<>(settings.withConcurrency(keys), type);
  }

  /**
   * Returns a copy whose handler may take the given time per event. After the timeout, the delivery
   * counts as failed and is retried. The default is 30 seconds.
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
