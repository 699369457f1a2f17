package io.actormesh.runtime.events;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.events.topic.MessageType;
import io.actormesh.runtime.events.topic.TopicProtocol;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The name and message type of a durable topic. Any service can publish to a topic, and each
 * subscribing service handles each message at least once. Immutable; store it in a constant.
 *
 * <pre>{@code
 * Topic<OrderPlaced> PLACED = Topic.of("placed-orders", OrderPlaced.class);
 * }</pre>
 *
 * <p>A topic is a built-in keyed service. It runs on the nodes that pass it to {@code
 * MeshNodeBuilder.host}, and its name selects its policy, including its access rules.
 *
 * <p>Each ordering key is a short-lived entity that replays no messages. A message without a key
 * gets a key that starts with {@code #}, and costs one recovery. The hosts store and send messages
 * without decoding them, and do not know the contracts of the subscribers.
 *
 * @param <T> the message type
 * @see Publisher
 * @see Subscription
 */
public final class Topic<T> {

  /** The maximum size of an encoded message, in bytes. */
  public static final int MAX_MESSAGE_BYTES = 256 * 1024;

  private static final Duration DEFAULT_RETENTION = Duration.ofDays(7);
  private static final Duration MIN_RETENTION = Duration.ofSeconds(1);
  private static final Duration MAX_RETENTION = Duration.ofDays(3650);

  private final ServiceContract<TopicProtocol.Command> contract;
  private final MessageType<T> type;
  private final Duration retention;

  private Topic(
      ServiceContract<TopicProtocol.Command> contract, MessageType<T> type, Duration retention) {
    this.contract = contract;
    this.type = type;
    this.retention = retention;
  }

  /**
   * Returns a topic that retains its messages for 7 days.
   *
   * @param name the name of the topic, which must match {@code [a-z][a-z0-9-]{0,62}} and must
   *     differ from the name of every service
   * @param type the message type, such as a record or a sealed interface of records. It follows the
   *     same rules as a stored event
   * @throws io.actormesh.runtime.contract.ContractException if the name or the type is invalid
   */
  public static <T> Topic<T> of(String name, Class<T> type) {
    return of(name, type, new TypeConversion[0]);
  }

  /** Creates a topic whose messages contain types that need the given conversions. */
  public static <T> Topic<T> of(String name, Class<T> type, TypeConversion... conversions) {
    return new Topic<>(
        TopicProtocol.contract(name), MessageType.of(name, type, conversions), DEFAULT_RETENTION);
  }

  /**
   * Returns a copy that retains its messages for the given time. A message is kept beyond that time
   * until every subscription has handled it. Only the nodes that host the topic use this value. If
   * they disagree, the longest retention applies.
   *
   * <p>A message's age is the database's time minus the timestamp from the node that stored it. One
   * host deletes expired messages ten times per retention period. When a key's last message
   * expires, its sequence numbers restart at 1, and a concurrent {@code publish} can fail with
   * {@code MESH-STATE-UNAVAILABLE}. Repeat such a call.
   *
   * @throws IllegalArgumentException if the time is not between 1 second and 3,650 days
   */
  public Topic<T> withRetention(Duration time) {
    if (time.compareTo(MIN_RETENTION) < 0 || time.compareTo(MAX_RETENTION) > 0) {
      throw new IllegalArgumentException(
          "retention: " + time + " (expected: 1 second to 3650 days)");
    }
    return new Topic<>(contract, type, time);
  }

  /** Returns the name of the topic. */
  public String name() {
    return contract.name();
  }

  /** Returns the minimum time for which a message is retained. */
  public Duration retention() {
    return retention;
  }

  /**
   * Returns the contract of the keyed service that stores the messages.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceContract<TopicProtocol.Command> contract() {
    return contract;
  }

  /**
   * Returns the codec and schema of the messages.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public MessageType<T> type() {
    return type;
  }

  @Override
  public String toString() {
    return "topic " + name();
  }
}
