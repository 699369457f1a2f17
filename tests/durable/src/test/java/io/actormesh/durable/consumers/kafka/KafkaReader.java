package io.actormesh.durable.consumers.kafka;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A reader that deposits the amount in each Kafka record into the account that its key names. */
record KafkaReader(Consumer<String, String> consumer, ServiceClient<Accounts.Command> accounts) {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaReader.class);

  /** Polls once and applies the records. Call this method in a loop, on a dedicated thread. */
  void poll() throws InterruptedException {
    ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
    boolean failed = false;
    for (TopicPartition partition : records.partitions()) {
      for (ConsumerRecord<String, String> record : records.records(partition)) {
        try {
          apply(record);
        } catch (ExecutionException | RuntimeException e) {
          LOG.warn("Failed to apply {} at offset {}; retrying", partition, record.offset(), e);
          // Seeking also keeps the commit below from passing this record.
          consumer.seek(partition, record.offset());
          failed = true;
          break;
        }
      }
    }
    consumer.commitAsync();
    if (failed) {
      Thread.sleep(1000);
    }
  }

  private void apply(ConsumerRecord<String, String> record)
      throws ExecutionException, InterruptedException {
    long cents = Long.parseLong(record.value());
    try {
      accounts
          .asService()
          .withIdempotencyKey(record.topic() + "/" + record.partition() + "/" + record.offset())
          .ask(Accounts.Deposit::new, record.key(), cents)
          .toCompletableFuture()
          .get();
    } catch (ExecutionException e) {
      // REPLY_LOST means that an earlier call has applied the record.
      if (!(e.getCause() instanceof MeshFailure cause && cause.code() == FailureCode.REPLY_LOST)) {
        throw e;
      }
    }
  }

  static Consumer<String, String> newConsumer(String servers) {
    Map<String, Object> config =
        Map.ofEntries(
            Map.entry("bootstrap.servers", servers),
            Map.entry("group.id", "accounts"),
            Map.entry("enable.auto.commit", false),
            Map.entry("auto.offset.reset", "earliest"),
            Map.entry("isolation.level", "read_committed"),
            Map.entry("max.poll.records", 20));
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("payments"));
    return consumer;
  }
}
