package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * The protocol of a subscription's relay: a stateless service that runs beside the subscribing
 * service and has the subscription's name. A topic's hosts call the relay, because they have
 * neither the subscriber's contract nor its version of the message type.
 *
 * <p>The names of the records and their components are sent to other releases, so they must not
 * change.
 */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
public final class RelayProtocol {

  /** The time limit of one delivery. */
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final String SEPARATOR = "-from-";
  private static final int MAX_SERVICE_NAME_LENGTH = 63;

  private RelayProtocol() {}

  /** A request to a relay. */
  public sealed interface Command {}

  /** Delivers a message. The key, sequence number and timestamp together identify the message. */
  public record Deliver(
      String key,
      long sequenceNumber,
      Instant timestamp,
      byte[] payload,
      ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The error reply to a message whose handler has failed. */
  public static final class HandlerFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final byte[] retryState;
    private final long delayMillis;

    public HandlerFailed(String message, byte[] retryState, long delayMillis) {
      super(message, null, false, false);
      this.retryState = retryState.clone();
      this.delayMillis = delayMillis;
    }

    /** Returns the handler's retry state, as {@code RetryStateCodec} writes it. */
    public byte[] getRetryState() {
      return retryState.clone();
    }

    /** Returns the minimum time until the next attempt. */
    public long getDelayMillis() {
      return delayMillis;
    }
  }

  /** Creates the contract of the relay with the given name. */
  public static ServiceContract<Command> contract(String subscription) {
    return ServiceContract.builder(subscription, Command.class)
        .operation(Deliver.class, op -> op.internal().deadline(TIMEOUT))
        .errors(HandlerFailed.class)
        .build();
  }

  /**
   * Returns the name of a subscription, which is also the name of its relay and of its consumer.
   *
   * @throws IllegalArgumentException if the name is too long for a service
   */
  public static String subscriptionName(String subscriber, String topic) {
    String name = subscriber + SEPARATOR + topic;
    if (name.length() > MAX_SERVICE_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "The subscription name '"
              + name
              + "' has "
              + name.length()
              + " characters (expected: at most "
              + MAX_SERVICE_NAME_LENGTH
              + "). Shorten the name of the topic or of the service.");
    }
    return name;
  }

  /** Returns the name of the service that a subscription to the given topic belongs to. */
  public static String subscriberOf(String subscription, String topic) {
    return subscription.substring(0, subscription.length() - SEPARATOR.length() - topic.length());
  }

  /** Returns whether a service has the name of a subscription to the given topic. */
  public static boolean isSubscriptionName(String service, String topic) {
    return service.endsWith(SEPARATOR + topic);
  }
}
