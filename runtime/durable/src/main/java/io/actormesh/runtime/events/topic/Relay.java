package io.actormesh.runtime.events.topic;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.MessageHandler;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.topic.RelayProtocol.Command;
import io.actormesh.runtime.events.topic.RelayProtocol.Deliver;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.HandlerOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * The behavior of a subscription's relay. It decodes each message with the subscriber's version of
 * the type, and replies when the subscription's handler has completed. Messages are handled
 * concurrently; the topic's consumer sends only one message per key at a time.
 */
public final class Relay<T, C> {

  private final Subscription<T, C> subscription;
  private final MessageHandler<T, C> handler;
  private final SharedMessages messages;
  private final TopicEnvironment node;

  private Relay(
      Subscription<T, C> subscription,
      MessageHandler<T, C> handler,
      SharedMessages messages,
      TopicEnvironment node) {
    this.subscription = subscription;
    this.handler = handler;
    this.messages = messages;
    this.node = node;
  }

  /** Creates the behavior of a relay. */
  public static <T, C> Behavior<Command> create(
      Subscription<T, C> subscription,
      MessageHandler<T, C> handler,
      SharedMessages messages,
      TopicEnvironment node) {
    Relay<T, C> relay = new Relay<>(subscription, handler, messages, node);
    return Behaviors.receive(Command.class).onMessage(Deliver.class, relay::onDeliver).build();
  }

  private Behavior<Command> onDeliver(Deliver delivery) {
    T value;
    try {
      value =
          messages.decode(
              subscription.topic(), delivery.key(), delivery.sequenceNumber(), delivery.payload());
    } catch (CodecException e) {
      delivery.replyTo().tell(StatusReply.error(unreadable(e)));
      return Behaviors.same();
    }
    var unused = handle(delivery, value).thenAccept(delivery.replyTo()::tell);
    return Behaviors.same();
  }

  private CompletionStage<StatusReply<Done>> handle(Deliver delivery, T value) {
    CallContext call = ReplyRef.contextOf(delivery.replyTo()).orElseThrow();
    DeliveryScope topic =
        requireNonNull(DeliveryScope.forCallFrom(call), "Only a topic may call a relay");
    DeliveryScope scope =
        DeliveryScope.of(
                topic.attempt(),
                subscription.name(),
                delivery.key(),
                Long.toString(delivery.sequenceNumber()),
                Long.toString(delivery.timestamp().toEpochMilli()))
            .abandonIf(node.consumers().watchDiscards());
    // The subscribing service calls itself, as it does for a reminder, and needs no access rule.
    CallContext parent = scope.bind(call, subscription.subscriber().name());
    String id =
        Event.idOf(
            TopicProtocol.idPrefix(subscription.topic().name()),
            delivery.key(),
            delivery.sequenceNumber(),
            delivery.timestamp(),
            0);
    Event<T> message =
        new Event<>(
            delivery.key(),
            delivery.sequenceNumber(),
            delivery.timestamp(),
            value,
            id,
            Optional.ofNullable(call.identity()));
    CallContext context = scope.bind(call, call.service());
    return WorkScope.delivering(context)
        .call(
            () ->
                HandlerOutcome.of(
                    context,
                    () ->
                        handler.handle(
                            message, node.clients().client(subscription.subscriber(), parent))))
        .handle(
            (done, failure) ->
                failure == null
                    ? StatusReply.ack()
                    : StatusReply.error(RelayFailures.toError(failure, scope.retry())));
  }

  private String unreadable(CodecException cause) {
    return "Failed to decode the message as "
        + subscription.topic().type()
        + ": "
        + cause.getMessage()
        + ". Deploy a version of "
        + subscription.subscriber().name()
        + " that has the publisher's types, or skip the message.";
  }
}
