package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.state.ConstantReply;
import java.time.Duration;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * The protocol of the keyed service that stores a topic's messages. Each ordering key is an entity,
 * and each message is an event. The hosts never decode a message, so they preserve the fields that
 * only newer publishers and subscribers know.
 *
 * <p>The names of the records and their components are sent to other releases or are stored, so
 * they must not change.
 */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
public final class TopicProtocol {

  /** The prefix of the persistence IDs of all topics. */
  public static final String ID_PREFIX = "actormesh-topic|";

  /** The maximum length of an ordering key, with which a persistence ID fits in 255 characters. */
  public static final int MAX_KEY_LENGTH = 128;

  /** The component that contains the entity key. */
  public static final String KEY_FIELD = "key";

  /**
   * The key of the entity that receives {@link Subscribe}. It is too long for an ordering key, so
   * its entity need not be persistent.
   */
  public static final String SUBSCRIPTIONS_KEY = "#".repeat(MAX_KEY_LENGTH + 1);

  /**
   * The idle time after which an entity is passivated. It is short, because a message without an
   * ordering key has its own entity, and recovery reads only a sequence number.
   */
  public static final Duration IDLE_AFTER = Duration.ofSeconds(3);

  /** The name of the operation {@link Subscribe} in access rules. */
  static final String SUBSCRIBE = "subscribe";

  private static final Duration IDEMPOTENCY_KEY_RETENTION = Duration.ofDays(1);

  /** The registration of a subscription may have to enqueue all retained messages. */
  private static final Duration SUBSCRIBE_DEADLINE = Duration.ofSeconds(30);

  private TopicProtocol() {}

  /** A request to a topic. */
  public sealed interface Command {}

  /** Stores a message. An error reply means that the message type conflicts with the host's. */
  public record Publish(
      String key, TypeSignature type, byte[] payload, ActorRef<StatusReply<Done>> replyTo)
      implements Command, ConstantReply {}

  /**
   * Registers the subscription of the calling service, unless it is registered already.
   *
   * @param waitedMillis the time since the subscriber's node began to start, or 0 for a renewal
   */
  public record Subscribe(
      String key,
      TypeSignature type,
      boolean fromBeginning,
      long waitedMillis,
      ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The stored event, which contains an encoded message. */
  public record Published(byte[] payload) {}

  /**
   * Returns the text that precedes the key in the persistence IDs of a topic. It ends with a letter
   * and a separator, so that {@link #idLimit} is an upper bound in any collation.
   */
  public static String idPrefix(String topic) {
    return ID_PREFIX + topic + "|k|";
  }

  /** Returns a string that sorts after all persistence IDs of a topic. */
  public static String idLimit(String topic) {
    return ID_PREFIX + topic + "|l";
  }

  /** Creates the contract of the topic with the given name. */
  public static ServiceContract<Command> contract(String topic) {
    return ServiceContract.builder(topic, Command.class)
        .operation(Publish.class, op -> op.internal().deduplicated(IDEMPOTENCY_KEY_RETENTION))
        .operation(Subscribe.class, op -> op.internal().idempotent().deadline(SUBSCRIBE_DEADLINE))
        .build();
  }
}
