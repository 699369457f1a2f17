package io.actormesh.durable.consumers.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.ModuleFiles;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the code of {@code docs/how-to/event-consumers.md} with Kafka's mock clients. */
@MeshTest(nodes = 2, config = "actormesh.services.accounts.deadline = 30 s")
@Tag("full")
class KafkaGuideTest {

  private static final TopicPartition FIRST = new TopicPartition("payments", 0);
  private static final TopicPartition SECOND = new TopicPartition("payments", 1);

  /** The records for the key {@code ann}, including the first one, whose delivery times out. */
  private static final List<ProducerRecord<String, String>> ATTEMPTS = new CopyOnWriteArrayList<>();

  private static final MockProducer<String, String> PRODUCER =
      new MockProducer<>(true, null, new StringSerializer(), new StringSerializer()) {
        @Override
        public synchronized Future<RecordMetadata> send(
            ProducerRecord<String, String> record, Callback callback) {
          if (record.key().equals("ann") && ATTEMPTS.add(record) && ATTEMPTS.size() == 1) {
            callback.onCompletion(null, new TimeoutException("Expired"));
            return new CompletableFuture<>();
          }
          return super.send(record, callback);
        }
      };

  @EachNode
  static void node(MeshNodeBuilder node) {
    ForwarderSetup.declare(node, PRODUCER);
  }

  @Test
  void failedSendIsRepeatedWithTheSameIdBeforeTheNextEvent(MeshCluster mesh) throws Exception {
    for (long cents : List.of(5L, 7L)) {
      mesh.client(Accounts.CONTRACT)
          .<Long>ask(replyTo -> new Accounts.Deposit("ann", cents, replyTo))
          .toCompletableFuture()
          .get(30, SECONDS);
    }

    await().atMost(Duration.ofSeconds(30)).until(() -> ATTEMPTS.size() >= 3);
    assertThat(ATTEMPTS)
        .extracting(record -> header(record, "event-sequence") + " " + record.value())
        .startsWith("1 {\"cents\":5}", "1 {\"cents\":5}", "2 {\"cents\":7}");
    assertThat(header(ATTEMPTS.get(0), "event-id"))
        .isEqualTo(header(ATTEMPTS.get(1), "event-id"))
        .isNotEqualTo(header(ATTEMPTS.get(2), "event-id"));
  }

  @Test
  void recordsThatAnotherNodeReadsAgainAreAppliedOnce(MeshCluster mesh) throws Exception {
    for (MeshNode node : mesh.nodes()) {
      MockConsumer<String, String> consumer = consumer();
      consumer.addRecord(new ConsumerRecord<>("payments", 0, 0, "bob", "5"));
      consumer.addRecord(new ConsumerRecord<>("payments", 0, 1, "bob", "5"));

      new KafkaReader(consumer, node.client(Accounts.CONTRACT)).poll();

      assertThat(committed(consumer, FIRST)).isEqualTo(2);
    }
    assertThat(balance(mesh, "bob")).isEqualTo(10);
  }

  @Test
  void failingRecordStopsOnlyItsPartitionAndIsNotCommitted(MeshCluster mesh) throws Exception {
    MockConsumer<String, String> consumer = consumer();
    consumer.addRecord(new ConsumerRecord<>("payments", 0, 0, "cy", "1"));
    consumer.addRecord(new ConsumerRecord<>("payments", 0, 1, "cy", "not a number"));
    consumer.addRecord(new ConsumerRecord<>("payments", 0, 2, "cy", "20"));
    consumer.addRecord(new ConsumerRecord<>("payments", 1, 0, "cy", "300"));

    new KafkaReader(consumer, mesh.client(Accounts.CONTRACT)).poll();

    assertThat(balance(mesh, "cy")).isEqualTo(301);
    assertThat(committed(consumer, FIRST)).isEqualTo(1);
    assertThat(committed(consumer, SECOND)).isEqualTo(1);
  }

  @Test
  void pageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/event-consumers.md"));
    String section = page.substring(page.indexOf("## Forwarding events to Kafka"));
    StringBuilder sources = new StringBuilder();
    for (String name : List.of("Accounts", "ForwarderSetup", "KafkaForwarder", "KafkaReader")) {
      sources.append(
          Files.readString(
              ModuleFiles.path(
                  "src/test/java/io/actormesh/durable/consumers/kafka", name + ".java")));
    }

    assertThat(Pattern.compile("```java\n(.*?)```", Pattern.DOTALL).matcher(section).results())
        .hasSize(1)
        .allSatisfy(
            block -> assertThat(sources.toString()).containsIgnoringWhitespaces(block.group(1)));
  }

  private static MockConsumer<String, String> consumer() {
    MockConsumer<String, String> consumer = new MockConsumer<>("earliest");
    consumer.assign(List.of(FIRST, SECOND));
    consumer.updateBeginningOffsets(Map.of(FIRST, 0L, SECOND, 0L));
    return consumer;
  }

  private static long committed(MockConsumer<String, String> consumer, TopicPartition partition) {
    return consumer
        .committed(Set.of(partition))
        .getOrDefault(partition, new OffsetAndMetadata(0))
        .offset();
  }

  private static long balance(MeshCluster mesh, String id) throws Exception {
    return mesh.client(Accounts.CONTRACT)
        .<Long>ask(replyTo -> new Accounts.Balance(id, replyTo))
        .toCompletableFuture()
        .get(30, SECONDS);
  }

  private static String header(ProducerRecord<String, String> record, String name) {
    return new String(record.headers().lastHeader(name).value(), UTF_8);
  }
}
