package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.topic.RelayProtocol.Deliver;
import io.actormesh.runtime.events.topic.TopicProtocol.Published;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.MessageFingerprint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The processor of a subscription's consumer, which sends each message to the relay. */
public final class RelayCalls implements EventProcessor {

  /** A relay recognizes a message by its position, so the call need not hash the payload. */
  private static final DeliveryStep WITHOUT_CONTENT =
      DeliveryStep.UNNAMED.comparing(
          new MessageFingerprint(Shapes.of(String.class).orElseThrow()), "");

  private final Clients clients;
  private final ServiceContract<RelayProtocol.Command> relay;
  private final Duration timeout;

  /** Creates a processor for a consumer whose batches contain a single event. */
  public RelayCalls(
      Clients clients, ServiceContract<RelayProtocol.Command> relay, Duration timeout) {
    this.timeout = timeout;
    this.clients = clients;
    this.relay = relay;
  }

  @Override
  public CompletionStage<Done> process(EventBatch batch) {
    Event<Object> event = batch.events().get(0);
    byte[] payload = ((Published) event.value()).payload();
    // The scope only carries the attempt to the relay, which derives the keys.
    ServiceClient<RelayProtocol.Command> client =
        clients.client(
            relay,
            DeliveryScope.of(batch.attempt()).bind(batch.context(), batch.context().service()));
    // Without an explicit timeout, the deadline in the policy of the relay applies.
    return WITHOUT_CONTENT
        .applyTo(timeout.equals(RelayProtocol.TIMEOUT) ? client : client.withDeadline(timeout))
        .<Done>askWithStatus(
            replyTo ->
                new Deliver(
                    event.key(), event.sequenceNumber(), event.timestamp(), payload, replyTo))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    RelayFailures.record(StageFailures.unwrap(failure), batch.retry())));
  }
}
