package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.TopicProtocol.Publish;
import io.actormesh.runtime.events.topic.TopicProtocol.Subscribe;
import io.actormesh.runtime.host.instance.ReplyRef;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/** Validates the requests to a topic on behalf of its entities. Thread-safe. */
public final class TopicHost {

  private static final int MAX_CACHED_TYPES = 16;

  private final Topic<?> topic;
  private final BiFunction<String, Subscribe, CompletionStage<Done>> registrar;
  private final Set<TypeSignature> compatible = ConcurrentHashMap.newKeySet();

  /**
   * Creates the validator of a topic.
   *
   * @param registrar stores the subscription with the given name, without blocking
   */
  public TopicHost(Topic<?> topic, BiFunction<String, Subscribe, CompletionStage<Done>> registrar) {
    this.topic = topic;
    this.registrar = registrar;
  }

  /** Returns the name of the topic. */
  public String topic() {
    return topic.name();
  }

  /** Returns the reason why a message must not be stored, if any. */
  public Optional<String> validate(Publish publish) {
    return publish.payload().length > Topic.MAX_MESSAGE_BYTES
        ? Optional.of(TopicFailures.tooLarge(publish.payload().length))
        : findConflict(publish.type());
  }

  /**
   * Registers a subscription and replies to the request. The subscription's name is derived from
   * the caller, so the topic's access rules decide which services receive its messages.
   */
  public void subscribe(Subscribe request) {
    String caller = ReplyRef.contextOf(request.replyTo()).orElseThrow().caller();
    Optional<String> conflict = findConflict(request.type());
    if (conflict.isPresent()) {
      request.replyTo().tell(StatusReply.error(conflict.get()));
      return;
    }
    var unused =
        CompletableFuture.completedFuture(caller)
            .thenApply(service -> RelayProtocol.subscriptionName(service, topic.name()))
            .thenCompose(name -> registrar.apply(name, request))
            .handle(
                (done, failure) ->
                    failure == null
                        ? StatusReply.ack()
                        : StatusReply.<Done>error(TopicFailures.describe(failure)))
            .thenAccept(request.replyTo()::tell);
  }

  private Optional<String> findConflict(TypeSignature type) {
    if (compatible.contains(type)) {
      return Optional.empty();
    }
    Optional<String> conflict = topic.type().signature().findConflict(type);
    if (conflict.isEmpty()) {
      if (compatible.size() >= MAX_CACHED_TYPES) {
        compatible.clear();
      }
      compatible.add(type);
    }
    return conflict.map(
        difference ->
            "The node that hosts the topic '"
                + topic.name()
                + "' declares the message type "
                + topic.type()
                + ", which is incompatible with the caller's: "
                + difference
                + ". Use a new topic for a different message type.");
  }
}
