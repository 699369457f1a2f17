package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("extended")
class GrpcCallsTest {

  public sealed interface Entity {}

  public record Name(ActorRef<String> replyTo) implements Entity {}

  private static final ServiceContract<Entity> NAMES = ServiceContract.of("names", Entity.class);
  private static final Lab LAB = new Lab();

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");

  private static MeshCluster mesh;
  private static LabClient client;

  private double connectionsCut;

  @BeforeAll
  static void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.services.lab { execution = blocking }
                actormesh.ingress {
                  max-body = 64 KiB, max-response = 256 KiB, body-timeout = 2 s
                  accept-priority = on, baggage = [x-tenant], max-concurrent-streams = 300
                  stream { max-element = 32 KiB, websocket.ping-interval = 100 ms, write-timeout = 3 s }
                  access-log.enabled = on
                }
                """)
            .each(
                (node, index) ->
                    node.host(Lab.CONTRACT, LAB::create)
                        .expose(Lab.CONTRACT)
                        .host(
                            NAMES,
                            Placement.keyed(),
                            key ->
                                Behaviors.receiveMessage(
                                    message -> {
                                      ((Name) message).replyTo().tell(key);
                                      return Behaviors.same();
                                    }))
                        .expose(
                            NAMES,
                            http ->
                                http.withGrpcMethods()
                                    .get("/names/{id}", Name.class, r -> r.entityKey("id"))))
            .start();
    client = new LabClient(mesh.node(0));
    // On a busy machine, the first call can miss its deadline while both sides load their classes.
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> client.call("Count", "to: 1").code() == Code.OK);
    await().until(() -> LAB.events.contains("count ended"));
  }

  @AfterAll
  static void stop() {
    client.close();
    mesh.close();
  }

  @BeforeEach
  void reset() throws Exception {
    connectionsCut = metric("mesh_ingress_connections_cut_total");
    LAB.events.clear();
    LAB.produced.set(0);
  }

  @AfterEach
  void leaksNoPermitsAndKeepsTheConnection() throws Exception {
    // A failed test can leave a stream open, whose permit would fail all later tests.
    client.cancelOpenCalls();
    await().until(() -> metric("mesh_ingress_bound_used", "max-in-flight") == 0);
    await().until(() -> metric("mesh_ingress_bound_used", "max-open") == 0);
    assertThat(metric("mesh_ingress_connections_cut_total")).isEqualTo(connectionsCut);
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofSeconds(30));
  }

  private static double metric(String name, String... labels) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
    try (InputStream text = uri.toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + "{"))
          .filter(line -> List.of(labels).stream().allMatch(line::contains))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  private static void awaitLogged(String requestId, String... parts) {
    await()
        .untilAsserted(
            () ->
                assertThat(ACCESS_LOG.messages())
                    .filteredOn(line -> line.contains(requestId))
                    .singleElement()
                    .asString()
                    .contains(parts));
  }

  private static void assertRefused(Call call, Code code, String text) throws Exception {
    assertThat(call.code()).isEqualTo(code);
    assertThat(call.status().getDescription()).contains(text);
    assertThat(call.metadata("mesh-started")).isEqualTo("no");
    assertThat(call.metadata("grpc-retry-pushback-ms")).isNotEqualTo("-1");
  }

  @Test
  void servesUnaryAndOneWayCalls() throws Exception {
    assertThat(client.call("Echo", "text: 'Grüße'").replies).containsExactly("Grüße");
    assertThat(client.call("Note", "text: 'a'").code()).isEqualTo(Code.OK);
    await().until(() -> LAB.events.contains("note a"));
  }

  @Test
  void passesMetadataAndClampsTheDeadline() throws Exception {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    Call call =
        client
            .start(
                "Echo",
                DEFAULT.withDeadlineAfter(365, DAYS),
                "x-tenant",
                "acme",
                "mesh-priority",
                "high",
                "x-request-id",
                "r-1",
                "traceparent",
                "00-" + trace + "-b7ad6b7169203331-01")
            .send("text: 'a'")
            .finish();
    assertThat(call.metadata("x-request-id")).isEqualTo("r-1");
    assertThat(requireNonNull(LAB.context().trace()).traceId()).isEqualTo(trace);
    assertThat(LAB.context().priority()).isEqualTo(Priority.HIGH);
    assertThat(LAB.context().baggage().toString()).contains("acme");
    assertThat(LAB.context().deadlineNanos() - System.nanoTime()).isLessThan(30_000_000_000L);
  }

  @Test
  void takesTheEntityKeyFromMetadata() throws Exception {
    String name = "names.v1.Names/Name";
    assertThat(
            client.start(name, DEFAULT, "mesh-entity-key", "k").send(new byte[0]).finish().replies)
        .containsExactly("k");
    assertRefused(
        client.start(name, DEFAULT).send(new byte[0]).finish(),
        Code.INVALID_ARGUMENT,
        "mesh-entity-key");
    assertRefused(
        client.call("Echo", "", "mesh-entity-key", "k"), Code.INVALID_ARGUMENT, "no entity key");
  }

  @Test
  void takesANonAsciiEntityKeyFromBinaryMetadata() throws Exception {
    // These keys need two, one and no padding characters in base64.
    for (String key : List.of("Zoë", "Zoës", "東京")) {
      assertThat(callWithKey(new Metadata(), key.getBytes(UTF_8)).replies).containsExactly(key);
    }
  }

  @Test
  void rejectsABinaryEntityKeyThatIsEmptyNotUtf8OrRepeated() throws Exception {
    assertRefused(callWithKey(new Metadata(), new byte[] {-1}), Code.INVALID_ARGUMENT, "UTF-8");
    assertRefused(callWithKey(new Metadata(), new byte[0]), Code.INVALID_ARGUMENT, "key");
    Metadata textKey = new Metadata();
    textKey.put(Metadata.Key.of("mesh-entity-key", Metadata.ASCII_STRING_MARSHALLER), "k");
    assertRefused(callWithKey(textKey, new byte[] {'k'}), Code.INVALID_ARGUMENT, "exactly one");
  }

  private static Call callWithKey(Metadata metadata, byte[] key) throws Exception {
    metadata.put(Metadata.Key.of("mesh-entity-key-bin", Metadata.BINARY_BYTE_MARSHALLER), key);
    return client.start("names.v1.Names/Name", DEFAULT, metadata).send(new byte[0]).finish();
  }

  @Test
  void startedFailureForbidsRetryAndIsRecordedAsFailure() throws Exception {
    Call call = client.call("Echo", "text: 'reject'", "x-request-id", "rejected-1");
    assertThat(call.code()).isEqualTo(Code.FAILED_PRECONDITION);
    assertThat(call.status().getDescription()).contains("Nö: 100 %");
    assertThat(call.metadata("mesh-code")).isEqualTo("MESH-REJECTED");
    assertThat(call.metadata("mesh-started")).isEqualTo("yes");
    assertThat(call.metadata("grpc-retry-pushback-ms")).isEqualTo("-1");
    assertThat(metric("mesh_ingress_requests_total", "/lab.v1.Lab/Echo", "\"422\"")).isOne();
    awaitLogged("rejected-1", ":422", "MESH-REJECTED", "\"lab\"", "\"echo\"");
  }

  @Test
  void unknownAndInternalMethodsAreUnimplemented() throws Exception {
    assertRefused(client.start("Secret", DEFAULT).read(), Code.UNIMPLEMENTED, "/lab.v1.Lab/Secret");
    assertRefused(client.start("lab/echo", DEFAULT).read(), Code.UNIMPLEMENTED, "/lab/echo");
  }

  @Test
  void rejectsMalformedMissingAndRepeatedMessages() throws Exception {
    assertRefused(
        client.start("Echo", DEFAULT).send(new byte[] {10, 99}).finish(),
        Code.INVALID_ARGUMENT,
        "");
    assertRefused(client.start("Echo", DEFAULT).finish(), Code.INVALID_ARGUMENT, "no message");
    assertRefused(
        client.start("Echo", DEFAULT).send("").send("").finish(),
        Code.INVALID_ARGUMENT,
        "than one");
    assertRefused(client.start("Echo", DEFAULT).read(), Code.DEADLINE_EXCEEDED, "body-timeout");
  }

  @Test
  void limitsMessageSizeBeforeAndAfterDecompression() throws Exception {
    // The data that is still in flight after each refusal must not cost the client its connection.
    for (int i = 0; i < 60; i++) {
      Call call = client.start("Echo", DEFAULT).send(new byte[1 << 20]).finish();
      assertRefused(call, Code.RESOURCE_EXHAUSTED, "ingress.max-body");
    }
    assertRefused(
        client.start("Echo", DEFAULT.withCompression("gzip")).send(new byte[8 << 20]).finish(),
        Code.RESOURCE_EXHAUSTED,
        "decompressed");
    Call big = client.call("Echo", "text: 'big'");
    assertThat(big.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
    assertThat(big.metadata("mesh-started")).isEqualTo("yes");
  }

  @Test
  void compressesRepliesForClientsThatCompress() throws Exception {
    String text = "x".repeat(50_000);
    Call call =
        client.start("Echo", DEFAULT.withCompression("gzip")).send("text: '" + text + "'").finish();
    assertThat(call.replies).containsExactly(text);
    assertThat(call.metadata("grpc-encoding")).isEqualTo("gzip");
    assertThat(client.call("Echo", "text: '" + text + "'").metadata("grpc-encoding")).isEmpty();
  }

  @Test
  void streamsInEveryDirection() throws Exception {
    assertThat(client.call("Count", "to: 3").replies).containsExactly("1", "2", "3");
    Call join = client.start("Join", DEFAULT).send("head { separator: '-' }");
    assertThat(join.send("element: 'a'").send("element: 'b'").finish().replies)
        .containsExactly("a-b");
    Call chat = client.start("Chat", DEFAULT).read().send("value: 'a'");
    await().until(() -> chat.replies.size() == 1);
    for (int i = 0; i < 2000; i++) {
      chat.send("value: '" + i + "'");
    }
    assertThat(chat.finish().code()).isEqualTo(Code.OK);
    assertThat(chat.replies).hasSize(2001).startsWith("a!", "0!").endsWith("1999!");
  }

  @Test
  void failedStreamDeliversItsElementsBeforeTheStatus() throws Exception {
    Call call = client.call("Count", "to: 500 end: 'fail'", "x-request-id", "stream-1");
    assertThat(call.replies).hasSize(500);
    assertThat(call.code()).isEqualTo(Code.INTERNAL);
    awaitLogged("stream-1", ":500", "MESH-SERVICE-FAILED", "failed");
  }

  @Test
  void invalidElementFailsTheCallAndTheServicesStream() throws Exception {
    Call call = client.start("Join", DEFAULT).send("head {}").send(new byte[] {10, 99}).finish();
    assertThat(call.code()).isEqualTo(Code.INVALID_ARGUMENT);
    assertThat(call.metadata("mesh-started")).isEqualTo("maybe");
    await().until(() -> LAB.events.contains("join failed"));
    Call large = client.start("Chat", DEFAULT).send(new byte[40_000]).read();
    assertThat(large.status().getDescription()).contains("max-element");
  }

  @Test
  void cancellationReachesTheServicesStreams() throws Exception {
    Call count = client.start("Count", DEFAULT).send("to: 1 end: 'wait'").halfClose().read();
    await().until(() -> count.replies.size() == 1);
    count.grpc.cancel("test", null);
    await().until(() -> LAB.events.contains("count ended"));
    Call join = client.start("Join", DEFAULT).send("head {}").send("element: 'a'");
    await().until(() -> LAB.context().operation().equals("join"));
    join.grpc.cancel("test", null);
    await().until(() -> LAB.events.contains("join failed"));
  }

  @Test
  void cancellationRecallsAQueuedCall() throws Exception {
    Call first = client.start("Echo", DEFAULT, "mesh-deadline", "30s").send("text: 'block'");
    first.halfClose().read();
    try {
      await().until(() -> LAB.events.contains("block"));
      Call queued = client.start("Echo", DEFAULT, "x-request-id", "gone-1", "mesh-deadline", "30s");
      queued.send("text: 'hang'").halfClose();
      await().until(() -> metric("mesh_calls_in_flight", "\"echo\"") >= 2);
      queued.grpc.cancel("test", null);
      awaitLogged("gone-1", ":499");
    } finally {
      LAB.unblock.release();
    }
    assertThat(first.code()).isEqualTo(Code.OK);
    assertThat(client.call("Echo", "").code()).isEqualTo(Code.OK);
    assertThat(LAB.events).doesNotContain("hang");
  }

  @Test
  void deadlineCoversAQuietStreamThatAnswersPings() throws Exception {
    // Unlike grpc-timeout, this header is enforced only by the server.
    Call call = client.call("Count", "to: 1 end: 'wait'", "mesh-deadline", "4s");
    assertThat(call.replies).containsExactly("1");
    assertThat(call.code()).isEqualTo(Code.DEADLINE_EXCEEDED);
    await().until(() -> LAB.events.contains("count ended"));
  }

  @Test
  void clientThatDoesNotReadStopsTheProducerAndIsReset() throws Exception {
    Call call = client.start("Count", DEFAULT).send("to: 1000000 padding: 10000").halfClose();
    await().until(() -> LAB.events.contains("count ended"));
    assertThat(LAB.produced.get()).isLessThan(2000);
    assertThat(call.read().code()).isNotEqualTo(Code.OK);
    assertThat(metric("mesh_ingress_streams_total", "stalled")).isOne();
  }

  @Test
  void thousandsOfExpiredCallsDoNotCountAsAFlood() throws Exception {
    for (int round = 0; round < 8; round++) {
      List<Call> calls = new ArrayList<>();
      for (int i = 0; i < 290; i++) {
        // These calls never get a response, which would refill the frame budget.
        calls.add(client.start("Echo", DEFAULT));
      }
      // On a busy machine, the body timeout can end the calls before a poll has seen them all.
      var timedOut = calls.get(0).closed;
      await()
          .until(
              () ->
                  timedOut.isDone()
                      || metric("mesh_ingress_requests_in_flight", "Lab/Echo") == 290);
      calls.forEach(call -> call.grpc.cancel("expired", null));
      await().until(() -> metric("mesh_ingress_requests_in_flight", "Lab/Echo") == 0);
    }
    Call late = client.start("Echo", DEFAULT.withDeadlineAfter(50, MILLISECONDS));
    assertThat(late.send("text: 'hang'").finish().code()).isEqualTo(Code.DEADLINE_EXCEEDED);
  }
}
