package io.actormesh.runtime.events;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.topic.RelayProtocol;
import io.actormesh.runtime.lane.LaneLimits;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The durable subscription of a service to a {@link Topic}. Pass it to {@code
 * MeshNodeBuilder.subscribe} on the nodes that host the service. Immutable.
 *
 * <p>The subscription is stored in the topic's database, so it collects messages while the service
 * is down. The starting point applies only to the first registration; afterward, the subscription
 * resumes where it stopped.
 *
 * <p>The subscriptions on a node decode a message once if they declare the same type and
 * conversions, and each handler receives its own copy of the mutable parts. A subscription that
 * lags behind the others by more than 8 MiB decodes its messages itself.
 *
 * @param <T> the message type of the topic
 * @param <C> the protocol of the subscribing service
 */
public final class Subscription<T, C> {

  private final Topic<T> topic;
  private final ServiceContract<C> subscriber;
  private final String name;
  private final ConsumerSettings settings;

  private Subscription(Topic<T> topic, ServiceContract<C> subscriber, boolean fromBeginning) {
    this(
        topic,
        subscriber,
        ConsumerSettings.builtIn(
            RelayProtocol.subscriptionName(subscriber.name(), topic.name()),
            topic.name(),
            fromBeginning));
  }

  private Subscription(Topic<T> topic, ServiceContract<C> subscriber, ConsumerSettings settings) {
    this.topic = topic;
    this.subscriber = subscriber;
    this.settings = settings;
    this.name = settings.name();
  }

  /**
   * Returns a subscription to the messages that are published after its first registration.
   *
   * @throws IllegalArgumentException if the subscription's {@link #name} exceeds 63 characters
   */
  public static <T, C> Subscription<T, C> fromNow(Topic<T> topic, ServiceContract<C> subscriber) {
    return new Subscription<>(topic, subscriber, false);
  }

  /**
   * Returns a subscription that starts at the oldest retained message.
   *
   * @throws IllegalArgumentException if the subscription's {@link #name} exceeds 63 characters
   */
  public static <T, C> Subscription<T, C> fromBeginning(
      Topic<T> topic, ServiceContract<C> subscriber) {
    return new Subscription<>(topic, subscriber, true);
  }

  /**
   * Returns a copy that handles at most the given number of keys concurrently for each host of the
   * topic. The default is that of {@link EventConsumer#withConcurrency}.
   *
   * @throws IllegalArgumentException if the value is not between 1 and 1,024
   */
  public Subscription<T, C> withConcurrency(int keys) {
    return new Subscription<>(topic, subscriber, settings.withConcurrency(keys));
  }

  /**
   * Returns a copy whose handler may take the given time per message. The default is 30 seconds.
   *
   * @throws IllegalArgumentException if the timeout is not between 1 millisecond and 1 hour
   */
  public Subscription<T, C> withTimeout(Duration timeout) {
    return new Subscription<>(topic, subscriber, settings.withTimeout(timeout));
  }

  /**
   * Returns a copy whose ordering keys belong to lanes, as in {@link EventConsumer#withLanes}.
   * Messages without an ordering key share the lane {@code default}.
   *
   * @param limits the default limits of each lane
   * @throws IllegalArgumentException if the separator does not have 1 to 10 characters
   */
  public Subscription<T, C> withLanes(String separator, LaneLimits limits) {
    return new Subscription<>(
        topic,
        subscriber,
        settings.withLanes(LaneSettings.byKeyPrefix(separator, Object.class, limits)));
  }

  /**
   * Returns {@code <service>-from-<topic>}, the name under which the subscription appears among the
   * consumers and services of the mesh.
   */
  public String name() {
    return name;
  }

  /** Returns the topic. */
  public Topic<T> topic() {
    return topic;
  }

  /** Returns the contract of the subscribing service. */
  public ServiceContract<C> subscriber() {
    return subscriber;
  }

  /**
   * Returns whether the first registration includes the retained messages.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean startsAtBeginning() {
    return settings.fromBeginning();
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
    return "subscription " + name;
  }
}
