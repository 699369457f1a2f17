package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.KeyedMessage;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.host.instance.ServiceContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds the dead letters that were meant for the failed actors of a service. It is a separate
 * actor, because a message adapter of a stopped actor would turn each dead letter into another one.
 */
final class LateMessageRouter {
  private final ServiceContext service;
  private final ActorPath supervisor;
  private final ActorPath deadLetters;
  private final BiConsumer<String, Object> forward;

  private LateMessageRouter(
      ActorContext<?> parent, ServiceContext service, BiConsumer<String, Object> forward) {
    this.service = service;
    this.supervisor = parent.getSelf().path();
    this.deadLetters = parent.getSystem().deadLetters().path();
    this.forward = forward;
  }

  /**
   * Spawns the router as a child of the service's supervisor.
   *
   * @param forward receives the name of an instance's actor and the message for it
   */
  static void spawn(
      ActorContext<?> parent, ServiceContext service, BiConsumer<String, Object> forward) {
    LateMessageRouter router = new LateMessageRouter(parent, service, forward);
    ActorRef<DeadLetter> subscriber =
        parent.spawn(
            Behaviors.receiveMessage(router::route),
            "dead-letters",
            DispatcherSelector.sameAsParent());
    parent
        .getSystem()
        .eventStream()
        .tell(new EventStream.Subscribe<>(DeadLetter.class, subscriber));
  }

  private Behavior<DeadLetter> route(DeadLetter letter) {
    if (service.exceptions().isEmpty()) {
      return Behaviors.same();
    }
    ActorPath recipient = letter.recipient().path();
    ActorPath instance = service.keyed() ? recipient.parent() : recipient;
    if (instance.parent().equals(supervisor)) {
      forward(
          instance.name(),
          URLDecoder.decode(recipient.name(), StandardCharsets.UTF_8),
          LateMessage.of(letter));
    } else if (recipient.equals(deadLetters)) {
      routeByCall(letter.message());
    }
    return Behaviors.same();
  }

  /** Routes a message for a stopped message adapter, whose dead letters name no recipient. */
  private void routeByCall(Object message) {
    for (ReplyRef reference : ReplyRefs.nestedIn(message)) {
      HostedCall<?> call = reference.call();
      if (call.isOrphaned() && call.serviceHolder().equals(service.name())) {
        forward(
            Integer.toString(call.instanceId()),
            String.valueOf(call.keyOrCaller()),
            new LateMessage(PekkoInternals.forRegisteredAdapter(message)));
        return;
      }
    }
  }

  private void forward(String instance, String key, LateMessage message) {
    forward.accept(instance, service.keyed() ? new KeyedMessage.Forward(key, message) : message);
  }
}
