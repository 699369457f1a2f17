package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.testkit.MeshCluster;
import io.grpc.CallOptions;
import io.grpc.Status.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests gRPC calls that exhaust the memory budgets, whose sizes depend on the heap. */
@Tag("extended")
class GrpcMemoryTest {

  private static final Lab LAB = new Lab();

  /** An unknown field that is charged 1/32 of the heap, at 8 bytes of heap per byte. */
  private static final ByteString PADDING =
      BytesValue.of(
              ByteString.copyFrom(
                  new byte[(int) Math.min(Runtime.getRuntime().maxMemory() / 256, 15 << 20)]))
          .toByteString();

  private static MeshCluster mesh;
  private static LabClient client;

  private final List<Call> open = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.ingress { max-body = 16 MiB, unknown-input = ignore }
                actormesh.services.lab { deadline = 30 s }
                """)
            .each((node, index) -> node.host(Lab.CONTRACT, LAB::create).expose(Lab.CONTRACT))
            .start();
    client = new LabClient(mesh.node(0));
  }

  @AfterAll
  static void stop() {
    client.close();
    mesh.close();
  }

  @AfterEach
  void releasesTheRequestsMemory() {
    open.forEach(call -> call.grpc.cancel("test", null));
    await().until(() -> usedBytes("request-bodies") == 0);
  }

  @Test
  void exhaustedBodyBudgetRejectsLargeCallsUntilStreamsEnd() throws Exception {
    // The request of a streaming call stays charged until its reply stream ends.
    Call refused = fill(DEFAULT, "Count", "to: 1 end: 'wait'", call -> !call.replies.isEmpty());
    assertRetryable(refused, "memory budget");
    assertThat(refused.metadata("mesh-code")).isEqualTo("MESH-INGRESS-LIMIT");
    assertThat(client.call("Echo", "text: 'small'").replies).containsExactly("small");

    releasesTheRequestsMemory();
    assertThat(startLarge(DEFAULT, "Echo", "text: 'large'").code()).isEqualTo(Code.OK);
  }

  @Tag("full")
  @Test
  void compressedRequestIsChargedWithItsDecompressedSize() throws Exception {
    CallOptions gzip = DEFAULT.withCompression("gzip");
    assertRetryable(
        fill(gzip, "Count", "to: 1 end: 'wait'", call -> !call.replies.isEmpty()), "memory budget");
  }

  @Test
  void exhaustedServiceBudgetRejectsLargeCallsUntilTheServiceCatchesUp() throws Exception {
    Call blocked = client.start("Echo", DEFAULT).send("text: 'block'").halfClose().read();
    try {
      await().until(() -> LAB.events.contains("block"));
      long[] used = {usedBytes("hosted-calls")};
      Call refused =
          fill(
              DEFAULT,
              "Echo",
              "text: 'queued'",
              call -> {
                long before = used[0];
                used[0] = usedBytes("hosted-calls");
                return used[0] > before;
              });
      assertRetryable(refused, "memory");
      assertThat(refused.metadata("mesh-code")).isNotEqualTo("MESH-INGRESS-LIMIT");
    } finally {
      LAB.unblock.release();
    }
    assertThat(blocked.code()).isEqualTo(Code.OK);
    await().until(() -> usedBytes("hosted-calls") == 0);
  }

  @Tag("full")
  @Test
  void exhaustedBufferBudgetClosesAConnectionThatDoesNotRead() throws Exception {
    List<LabClient> stalled = new ArrayList<>();
    try {
      while (!hasEvicted()) {
        assertThat(stalled).as("connections before the first eviction").hasSizeLessThan(40);
        LabClient next = new LabClient(mesh.node(0));
        stalled.add(next);
        long before = usedBytes("ingress-buffers");
        for (int i = 0; i < 8; i++) {
          open.add(next.start("Count", DEFAULT).send("to: 9 padding: 3000000").halfClose());
        }
        await().until(() -> usedBytes("ingress-buffers") > before + 8_000_000 || hasEvicted());
      }
      // grpc-java reports the end of a call only after its buffered data has been requested.
      open.forEach(call -> call.grpc.request(1));
      await().until(() -> open.stream().anyMatch(call -> call.closed.isDone()));
      for (Call call : open) {
        if (call.closed.isDone()) {
          assertThat(call.code()).as("%s", call.status()).isEqualTo(Code.UNAVAILABLE);
        }
      }
      assertThat(client.call("Echo", "text: 'other'").replies).containsExactly("other");
    } finally {
      stalled.forEach(LabClient::close);
    }
    await().until(() -> usedBytes("ingress-buffers") == 0);
  }

  /** Starts large calls one at a time, and returns the first call that ends. */
  private Call fill(CallOptions options, String method, String request, Predicate<Call> admitted)
      throws Exception {
    while (open.size() < 200) {
      Call call = startLarge(options, method, request);
      await()
          .pollInterval(Duration.ofMillis(10))
          .until(() -> call.closed.isDone() || admitted.test(call));
      if (call.closed.isDone()) {
        assertThat(open).as("calls admitted before %s", call.status()).isNotEmpty();
        return call;
      }
      open.add(call);
    }
    throw new AssertionError("No call was rejected");
  }

  private static Call startLarge(CallOptions options, String method, String request)
      throws Exception {
    Call call = client.start(method, options);
    return call.send(call.encode(request).concat(PADDING).toByteArray()).halfClose().read();
  }

  private static void assertRetryable(Call call, String text) throws Exception {
    assertThat(call.code()).as("%s", call.status()).isEqualTo(Code.UNAVAILABLE);
    assertThat(call.status().getDescription()).contains(text);
    assertThat(call.metadata("mesh-started")).isEqualTo("no");
    assertThat(Long.parseLong(call.metadata("grpc-retry-pushback-ms"))).isNotNegative();
  }

  private static boolean hasEvicted() {
    return metric("mesh_ingress_connections_cut_total", "memory").orElse(0L) > 0;
  }

  private static long usedBytes(String budget) {
    return metric("mesh_memory_budget_used_bytes", budget).orElseThrow();
  }

  private static Optional<Long> metric(String name, String label) {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
    try (InputStream text = uri.toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + "{") && line.contains(label))
          .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
