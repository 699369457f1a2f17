package io.actormesh.durable.consumers.kafka;

import io.actormesh.durable.consumers.kafka.Accounts.Deposited;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The creation of the producer and the declaration of the {@link KafkaForwarder}. */
final class ForwarderSetup {

  private ForwarderSetup() {}

  static Producer<String, String> newProducer(String servers) {
    Map<String, Object> config =
        Map.ofEntries(
            Map.entry("bootstrap.servers", servers),
            Map.entry("acks", "all"),
            Map.entry("enable.idempotence", true),
            Map.entry("max.block.ms", 5_000),
            Map.entry("request.timeout.ms", 10_000),
            Map.entry("delivery.timeout.ms", 20_000));
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  static void declare(MeshNodeBuilder builder, Producer<String, String> producer) {
    builder
        .host(
            Accounts.CONTRACT, Placement.keyed("id").storing(Deposited.class), AccountBehavior::new)
        .consume(
            EventConsumer.fromBeginning("deposits-to-kafka", Accounts.CONTRACT, Deposited.class),
            new KafkaForwarder(producer, "deposits"));
  }
}
