package io.actormesh.runtime.events.topic;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.IdempotencyScope;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.MessageHandler;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.topic.RelayProtocol.Command;
import io.actormesh.runtime.events.topic.RelayProtocol.Deliver;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The behavior of a subscription's relay. It decodes each message with the subscriber's version of
 * the type, and replies when the subscription's handler has completed. Messages are handled
 * concurrently; the topic's consumer sends only one message per key at a time.
 */
public final class Relay<T, C> {

  private final Subscription<T, C> subscription;
  private final MessageHandler<T, C> handler;
  private final Clients clients;

  private Relay(Subscription<T, C> subscription, MessageHandler<T, C> handler, Clients clients) {
    this.subscription = subscription;
    this.handler = handler;
    this.clients = clients;
  }

  /** Creates the behavior of a relay. */
  public static <T, C> Behavior<Command> create(
      Subscription<T, C> subscription, MessageHandler<T, C> handler, Clients clients) {
    Relay<T, C> relay = new Relay<>(subscription, handler, clients);
    return Behaviors.receive(Command.class).onMessage(Deliver.class, relay::onDeliver).build();
  }

  private Behavior<Command> onDeliver(Deliver delivery) {
    T value;
    try {
      value = subscription.topic().type().decode(delivery.payload());
    } catch (CodecException e) {
      delivery.replyTo().tell(StatusReply.error(unreadable(e)));
      return Behaviors.same();
    }
    try {
      var unused =
          handle(delivery, value).handle(Relay::toReply).thenAccept(delivery.replyTo()::tell);
    } catch (Exception | LinkageError | AssertionError e) {
      // Restarting the actor would also fail the deliveries of other keys.
      delivery.replyTo().tell(toReply(null, e));
    }
    return Behaviors.same();
  }

  private CompletionStage<?> handle(Deliver delivery, T value) {
    IdempotencyScope scope =
        IdempotencyScope.of(
            subscription.name(),
            delivery.key(),
            Long.toString(delivery.sequenceNumber()),
            Long.toString(delivery.timestamp().toEpochMilli()));
    return requireNonNull(
        handler.handle(
            new Event<>(delivery.key(), delivery.sequenceNumber(), delivery.timestamp(), value),
            scope.bind(clients.client(subscription.subscriber(), parent()))),
        "The message handler returned null (expected: a CompletionStage)");
  }

  /**
   * Returns the context of the current delivery, with the subscribing service in place of the
   * relay. The service then calls itself, as it does for a reminder, and needs no access rule.
   */
  private CallContext parent() {
    CallContext call = CallContext.current().orElseThrow();
    return new CallContext(
        subscription.subscriber().name(),
        call.operation(),
        call.caller(),
        call.priority(),
        call.deadlineNanos(),
        call.attempt(),
        call.trace(),
        call.identity(),
        call.baggage());
  }

  private static StatusReply<Done> toReply(@Nullable Object result, @Nullable Throwable failure) {
    if (failure != null) {
      return StatusReply.error(TopicFailures.describe(failure));
    }
    return result instanceof StatusReply<?> status && status.isError()
        ? StatusReply.error(String.valueOf(status.getError().getMessage()))
        : StatusReply.ack();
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
