package io.actormesh.runtime.node;

import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.TopicPublisher;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jetbrains.annotations.ApiStatus;

/**
 * The clients of one action of a workflow instance. Their calls have the workflow as their caller,
 * and the identity that started the instance. Each call of a deduplicated operation takes effect
 * once for all attempts, and an external request has the header {@code Idempotency-Key}. A step
 * whose call may have taken effect cannot end with a plain rejection. Use {@link #asService} for a
 * call that only reads, unless it is a {@code GET} or goes to a {@link DurableEntity}. Thread-safe.
 */
public final class StepContext implements ServiceClients {

  private final ServiceClients clients;
  private final String id;
  private final String step;
  private final Supplier<String> idempotencyKey;
  private final String reason;
  private final int attempt;

  /**
   * Creates the context of an attempt.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public StepContext(
      ServiceClients clients,
      String id,
      String step,
      Supplier<String> idempotencyKey,
      String reason,
      int attempt) {
    this.clients = clients;
    this.id = id;
    this.step = step;
    this.idempotencyKey = idempotencyKey;
    this.reason = reason;
    this.attempt = attempt;
  }

  /** Returns the ID of the instance. */
  public String id() {
    return id;
  }

  /**
   * Returns the number of this attempt of the action, from 1. An attempt that a crash has hidden is
   * repeated with the same number.
   */
  public int attempt() {
    return attempt;
  }

  /**
   * Returns a key that is the same in all attempts of this action, also after a restore, and
   * differs for any other action. Unless the action passes it to a call of these clients, the
   * workflow assumes that it has used the key for an effect of its own, such as a JDBC statement.
   */
  public String idempotencyKey() {
    return idempotencyKey.get();
  }

  /**
   * Returns the {@linkplain WorkflowStatus#reason reason} in a compensation, or empty in a step.
   */
  public Optional<String> reason() {
    return Optional.of(reason).filter(text -> !text.isEmpty());
  }

  @Override
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return DeliveryStep.ofWorkflowStep(step).applyTo(clients.client(contract));
  }

  @Override
  public ExternalClient external(String service) {
    return clients.external(service).step(step);
  }

  @Override
  public <T> Publisher<T> publisher(Topic<T> topic) {
    return new TopicPublisher<>(topic, clients.client(topic.contract()))
        .withStep(DeliveryStep.ofWorkflowStep(step));
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return clients.forRequest(request);
  }

  @Override
  public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    return clients.throttle(name, rate, cost);
  }

  @Override
  public InstantSource clock() {
    return clients.clock();
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return clients.view(view);
  }

  @Override
  public Entities entities(String service) {
    return clients.entities(service);
  }

  /**
   * {@inheritDoc}
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return clients.lane(consumer, lane);
  }

  /** Returns the clients whose calls are not part of the action's effect. */
  ServiceClients unnamed() {
    return clients;
  }
}
