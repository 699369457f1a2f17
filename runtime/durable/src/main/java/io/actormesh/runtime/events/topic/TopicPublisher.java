package io.actormesh.runtime.events.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.TopicProtocol.Command;
import io.actormesh.runtime.events.topic.TopicProtocol.Publish;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.replay.DeliveryScope;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** A {@link Publisher} that encodes each message and calls the topic's service. */
public final class TopicPublisher<T> implements Publisher<T> {

  private final Topic<T> topic;
  private final ServiceClient<Command> client;
  private final @Nullable String idempotencyKey;
  private final DeliveryStep step;

  public TopicPublisher(Topic<T> topic, ServiceClient<Command> client) {
    this(topic, client, null, DeliveryStep.UNNAMED);
  }

  private TopicPublisher(
      Topic<T> topic,
      ServiceClient<Command> client,
      @Nullable String idempotencyKey,
      DeliveryStep step) {
    this.step = step;
    this.idempotencyKey = idempotencyKey;
    this.topic = topic;
    this.client = client;
  }

  @Override
  public CompletableFuture<Done> publish(T message) {
    return send(null, message);
  }

  @Override
  public CompletableFuture<Done> publish(String orderingKey, T message) {
    if (requireNonNull(orderingKey, "orderingKey").length() > TopicProtocol.MAX_KEY_LENGTH) {
      return fail(
          FailureCode.BAD_REQUEST,
          "orderingKey has "
              + orderingKey.length()
              + " characters (expected: at most "
              + TopicProtocol.MAX_KEY_LENGTH
              + ")");
    }
    Optional<String> problem = HeldPartitions.validateKey("orderingKey", orderingKey);
    return problem.isPresent()
        ? fail(FailureCode.BAD_REQUEST, problem.get())
        : send(orderingKey, message);
  }

  @Override
  public Publisher<T> withIdempotencyKey(String key) {
    return new TopicPublisher<>(topic, client.withIdempotencyKey(key), key, step);
  }

  @Override
  public Publisher<T> step(String name) {
    return withStep(DeliveryStep.named(name, null));
  }

  @Override
  public Publisher<T> step(String name, StepLimit limit) {
    return withStep(DeliveryStep.named(name, requireNonNull(limit, "limit")));
  }

  /** Returns a publisher whose calls have the given identity within a delivery. */
  public Publisher<T> withStep(DeliveryStep newStep) {
    return new TopicPublisher<>(topic, client, idempotencyKey, newStep);
  }

  private CompletableFuture<Done> send(@Nullable String orderingKey, T message) {
    byte[] payload;
    try {
      payload = topic.type().encode(requireNonNull(message, "message"));
    } catch (CodecException e) {
      return fail(FailureCode.NOT_SERIALIZABLE, "Failed to encode the message: " + e.getMessage());
    }
    if (payload.length > Topic.MAX_MESSAGE_BYTES) {
      return fail(FailureCode.TOO_LARGE, TopicFailures.tooLarge(payload.length));
    }
    String key = orderingKey == null ? unorderedKey(payload) : orderingKey;
    CompletableFuture<Done> call =
        step.comparing(topic.type().fingerprint(), message)
            .applyTo(client)
            .askWithStatus(replyTo -> new Publish(key, topic.type().signature(), payload, replyTo));
    CompletableFuture<Done> result = DeliveryStep.futureFor(call);
    var unusedReply =
        call.whenComplete(
            (done, failure) -> {
              // A lost reply means that an earlier attempt has stored the message.
              if (failure == null || TopicFailures.isReplyLost(failure)) {
                result.complete(Done.getInstance());
              } else {
                // StepOutcome must recognize the rejection of a step with a limit.
                result.completeExceptionally(
                    step.limit() == null
                        ? TopicFailures.ofPublish(failure)
                        : TopicFailures.explain(failure));
              }
            });
    var unusedCancellation =
        result.whenComplete(
            (done, failure) -> {
              if (result.isCancelled()) {
                call.cancel(false);
              }
            });
    return result;
  }

  /**
   * Returns the entity key of a message without an ordering key. It is not random, because a
   * repeated call must reach the entity that has recorded its idempotency key.
   */
  private String unorderedKey(byte[] payload) {
    DeliveryScope scope = DeliveryStep.scopeOf(client);
    // The message of an event without an origin may have been published by its bytes.
    if (idempotencyKey == null
        && scope != null
        && (step.name() != null || !scope.attempt().legacy())) {
      return "#" + scope.id();
    }
    return "#"
        + UUID.nameUUIDFromBytes(idempotencyKey == null ? payload : idempotencyKey.getBytes(UTF_8));
  }

  private CompletableFuture<Done> fail(FailureCode code, String message) {
    return CompletableFuture.failedFuture(
        MeshFailure.of(FailureDetail.of(code, topic.name(), "publish", message)));
  }
}
