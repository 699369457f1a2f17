package io.actormesh.durable.consumers.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.durable.consumers.kafka.Accounts.Deposited;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** The handler that forwards the events of {@link Accounts} to a Kafka topic. */
record KafkaForwarder(Producer<String, String> producer, String topic)
    implements EventHandler<Deposited> {

  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public CompletionStage<RecordMetadata> handle(Event<Deposited> event, ServiceClients clients)
      throws JsonProcessingException {
    var record = new ProducerRecord<>(topic, event.key(), JSON.writeValueAsString(event.value()));
    record.headers().add("event-id", event.id().getBytes(UTF_8));
    record.headers().add("event-sequence", Long.toString(event.sequenceNumber()).getBytes(UTF_8));
    record.headers().add("event-time", event.timestamp().toString().getBytes(UTF_8));

    var acknowledged = new CompletableFuture<RecordMetadata>();
    var unused =
        producer.send(
            record,
            (metadata, failure) -> {
              if (failure == null) {
                acknowledged.complete(metadata);
              } else {
                acknowledged.completeExceptionally(failure);
              }
            });
    return acknowledged;
  }
}
