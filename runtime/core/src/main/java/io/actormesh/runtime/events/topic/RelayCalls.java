package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.topic.RelayProtocol.Deliver;
import io.actormesh.runtime.events.topic.TopicProtocol.Published;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The processor of a subscription's consumer, which sends each message to the relay. */
public final class RelayCalls implements EventProcessor {

  private final Clients clients;
  private final ServiceContract<RelayProtocol.Command> relay;

  /** Creates a processor for a consumer whose batches contain a single event. */
  public RelayCalls(Clients clients, ServiceContract<RelayProtocol.Command> relay) {
    this.clients = clients;
    this.relay = relay;
  }

  @Override
  public CompletionStage<Done> process(EventBatch batch) {
    Event<Object> event = batch.events().get(0);
    byte[] payload = ((Published) event.value()).payload();
    return clients
        .client(relay, batch.context())
        .askWithStatus(
            replyTo ->
                new Deliver(
                    event.key(), event.sequenceNumber(), event.timestamp(), payload, replyTo));
  }
}
