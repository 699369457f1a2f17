package io.actormesh.grpc.server;

import static io.actormesh.runtime.tracing.SpanAttributes.ELEMENTS_OUT;
import static io.actormesh.runtime.tracing.SpanAttributes.ERROR_TYPE;
import static io.actormesh.runtime.tracing.SpanAttributes.STREAM_END;
import static io.grpc.CallOptions.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.RecordedSpans;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests spans, sessions and service exceptions. Only node 0 hosts {@link Lab}. */
@Tag("extended")
class GrpcTwoNodesTest {

  public sealed interface Cart {}

  public record Owner(ActorRef<String> replyTo) implements Cart {}

  private static final ServiceContract<Cart> CART = ServiceContract.of("cart", Cart.class);
  private static final String EXCEPTION_TEXT = "failure for a test";
  private static final String PARENT_SPAN = "b7ad6b7169203331";
  private static final RecordedSpans SPANS = new RecordedSpans();
  private static final CapturedLogs LOGS = CapturedLogs.of("io.actormesh");

  private static MeshCluster mesh;
  private static LabClient local;
  private static LabClient remote;

  private final String id = UUID.randomUUID().toString().replace("-", "");
  private final String traceparent = "00-" + id + "-" + PARENT_SPAN + "-01";

  @BeforeAll
  static void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                """
                actormesh.services {
                  lab { instances = 4, ejection.enabled = off }
                  cart { instances = 4, session.header = Mesh-Session }
                }
                """)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.host(Lab.CONTRACT, new Lab()::create)
                        .host(CART, GrpcTwoNodesTest::newCart);
                  }
                  node.openTelemetry(SPANS).expose(Lab.CONTRACT).expose(CART);
                })
            .start();
    await().until(() -> !mesh.node(1).services().lookup("lab").isEmpty());
    await().until(() -> !mesh.node(1).services().lookup("cart").isEmpty());
    local = new LabClient(mesh.node(0));
    remote = new LabClient(mesh.node(1));
    LOGS.start();
  }

  private static Behavior<Cart> newCart() {
    String instance = UUID.randomUUID().toString();
    return Behaviors.receiveMessage(
        message -> {
          ((Owner) message).replyTo().tell(instance);
          return Behaviors.same();
        });
  }

  @AfterAll
  static void stop() {
    LOGS.close();
    local.close();
    remote.close();
    mesh.close();
  }

  @Test
  void callContinuesTheClientsTraceToTheServingNode() throws Exception {
    Call call = remote.call("Echo", "text: 'a'", "traceparent", traceparent);
    SpanData request = span("POST /lab.v1.Lab/Echo");
    assertThat(request.getKind()).isEqualTo(SpanKind.SERVER);
    assertThat(request.getParentSpanId()).isEqualTo(PARENT_SPAN);
    assertThat(request.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
    assertThat(span("call lab/echo").getParentSpanId()).isEqualTo(request.getSpanId());
    assertThat(span("serve lab/echo").getParentSpanId()).isEqualTo(span("lab/echo").getSpanId());
    assertThat(call.metadata("traceparent")).contains(id, request.getSpanId());
  }

  @Test
  void rejectionIsRecordedInTheSpanButIsNoServerError() throws Exception {
    assertThat(remote.call("Echo", "text: 'reject'", "traceparent", traceparent).code())
        .isEqualTo(Code.FAILED_PRECONDITION);
    SpanData request = span("POST /lab.v1.Lab/Echo");
    assertThat(request.getAttributes().get(ERROR_TYPE)).isEqualTo("MESH-REJECTED");
    assertThat(request.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
  }

  @Test
  void spanOfAStreamEndsWithTheStreamsFailure() throws Exception {
    assertThat(remote.call("Count", "to: 3 end: 'fail'", "traceparent", traceparent).replies)
        .hasSize(3);
    SpanData request = span("POST /lab.v1.Lab/Count");
    assertThat(request.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    assertThat(request.getStatus().getDescription()).contains(EXCEPTION_TEXT);
    assertThat(request.getAttributes().get(STREAM_END)).isEqualTo("failed");
    assertThat(request.getAttributes().get(ELEMENTS_OUT)).isEqualTo(3);
  }

  @Test
  void spanOfACanceledStreamEndsWithoutAnError() throws Exception {
    Call call = remote.start("Count", DEFAULT, "traceparent", traceparent);
    call.send("to: 1 end: 'wait'").halfClose().read();
    await().until(() -> call.replies.size() == 1);
    call.grpc.cancel("test", null);
    SpanData request = span("POST /lab.v1.Lab/Count");
    assertThat(request.getAttributes().get(STREAM_END)).isEqualTo("cancelled");
    assertThat(request.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
  }

  private SpanData span(String name) {
    return await()
        .until(
            () -> SPANS.inTrace(id).stream().filter(span -> span.getName().equals(name)).toList(),
            found -> found.size() == 1)
        .get(0);
  }

  @Test
  void sessionTokenPinsCallsToOneInstanceThroughEitherNode() throws Exception {
    Call first = owner(local);
    String token = first.metadata("mesh-session");
    assertThat(token).isNotEmpty();
    Set<String> instances = new HashSet<>(first.replies);
    int moves = 0;
    for (int i = 0; i < 20; i++) {
      Call next = owner(i % 2 == 0 ? remote : local, "mesh-session", token);
      instances.addAll(next.replies);
      // On a busy machine, the session can move away from an unresponsive instance.
      if (!next.metadata("mesh-session").isEmpty()) {
        token = next.metadata("mesh-session");
        moves++;
      }
    }
    assertThat(moves).isLessThan(3);
    assertThat(instances).hasSizeBetween(1, 1 + moves);
  }

  @Test
  void invalidSessionTokenIsReplaced() throws Exception {
    assertThat(owner(remote, "mesh-session", "invalid").metadata("mesh-session"))
        .isNotIn("", "invalid");
  }

  private static Call owner(LabClient client, String... metadata) throws Exception {
    Call call = client.start("cart.v1.Cart/Owner", DEFAULT, metadata).send(new byte[0]).finish();
    assertThat(call.code()).isEqualTo(Code.OK);
    return call;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void exceptionsAreLoggedAndHiddenFromGrpcClients(int node) throws Exception {
    LabClient client = node == 0 ? local : remote;
    Call unary = client.call("Echo", "text: 'throw'", "x-request-id", id + "-unary");
    assertHidden(String.valueOf(unary.status().getDescription()), id + "-unary");
    Call stream = client.call("Count", "to: 1 end: 'fail'", "x-request-id", id + "-stream");
    assertHidden(String.valueOf(stream.status().getDescription()), id + "-stream");
    // Equal exceptions are logged once in 10 s, so the entry may stem from an earlier test.
    assertThat(LOGS.events())
        .filteredOn(event -> event.getThrowableProxy() != null)
        .filteredOn(event -> event.getFormattedMessage().contains("lab/count"))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void exceptionsAreLoggedAndHiddenFromHttpClients(int node) throws Exception {
    assertHidden(post(node, "echo", "{'text':'throw'}"), id + "-echo");
    assertHidden(post(node, "count", "{'to':1,'padding':0,'end':'fail'}"), id + "-count");
    assertThat(post(node, "echo", "{'text':'reject'}")).contains("MESH-REJECTED", "100 %");
  }

  private String post(int node, String operation, String json) throws Exception {
    int port = mesh.node(node).httpPort().orElseThrow();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/lab/" + operation))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "application/json")
            .header("Accept", operation.equals("count") ? "text/event-stream" : "*/*")
            .header("X-Request-Id", id + "-" + operation)
            .POST(BodyPublishers.ofString(json.replace('\'', '"')))
            .build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString(UTF_8)).body();
  }

  private static void assertHidden(String response, String requestId) {
    assertThat(response)
        .contains("request ID " + requestId)
        .doesNotContain(EXCEPTION_TEXT, "IllegalStateException");
    assertThat(LOGS.messages())
        .anyMatch(line -> line.contains(requestId) && line.contains(EXCEPTION_TEXT));
  }
}
