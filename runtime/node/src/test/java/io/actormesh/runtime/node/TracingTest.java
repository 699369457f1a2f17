package io.actormesh.runtime.node;

import static io.actormesh.runtime.tracing.SpanAttributes.ATTEMPT;
import static io.actormesh.runtime.tracing.SpanAttributes.ATTEMPTS;
import static io.actormesh.runtime.tracing.SpanAttributes.ENDPOINT;
import static io.actormesh.runtime.tracing.SpanAttributes.ERROR_TYPE;
import static io.actormesh.runtime.tracing.SpanAttributes.NODE;
import static io.actormesh.runtime.tracing.SpanAttributes.QUEUED;
import static io.actormesh.runtime.tracing.SpanAttributes.ROUTE;
import static io.actormesh.runtime.tracing.SpanAttributes.STARTED;
import static io.actormesh.runtime.tracing.SpanAttributes.STATUS;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.test.RecordedSpans;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests tracing with an application-provided OpenTelemetry, across an ingress node and two service
 * nodes.
 */
@Tag("full")
class TracingTest {

  private static final RecordedSpans SPANS = new RecordedSpans();
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Semaphore LEFT_GATE = new Semaphore(0);
  private static final AtomicInteger TRACES = new AtomicInteger();

  private static MeshNode ingress;
  private static MeshNode left;
  private static MeshNode right;

  private final String traceId = String.format("%032x", 0xabc0000L + TRACES.incrementAndGet());

  @BeforeAll
  static void start() {
    ingress = node("ingress", "none", "").start();
    String seed = "127.0.0.1:" + ingress.clusterPort();
    left = node("left", "all", seed).start();
    right = node("right", "errand", seed).start();
    await().until(() -> ingress.services().lookup("errand").size() == 2);
  }

  private static MeshNodeBuilder node(String name, String services, String seeds) {
    Semaphore gate = name.equals("left") ? LEFT_GATE : new Semaphore(OutcomeService.OPEN);
    Map<String, String> environment =
        new HashMap<>(Map.of("MESH_NODE", name, "MESH_PORT", "0", "MESH_ADMIN_PORT", "0"));
    environment.put("MESH_HTTP_PORT", name.equals("ingress") ? "0" : "");
    environment.put("MESH_SERVICES", services);
    environment.put("MESH_SEEDS", seeds);
    return MeshNode.builder()
        .config(
            ConfigFactory.parseString(
                    """
                    actormesh.services.errand {
                      throttle { queue = 1, instance-in-flight = 1 }
                      ejection.enabled = off
                    }
                    """)
                .withFallback(ConfigFactory.load()))
        .environment(environment)
        .openTelemetry(SPANS)
        .host(Greeter.CONTRACT, Greeter::create)
        .hostWith(
            OutcomeService.CONTRACT, clients -> OutcomeService.create(name, gate, clients, SPANS))
        .expose(Greeter.CONTRACT, http -> http.post("/greet/{name}", Greeter.Greet.class))
        .expose(OutcomeService.CONTRACT);
  }

  @AfterAll
  static void stop() throws Exception {
    LEFT_GATE.release(OutcomeService.OPEN);
    for (MeshNode node : List.of(ingress, right, left)) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void requestProducesRequestCallAttemptAndServerSpans() throws Exception {
    HttpResponse<String> response = post("/greet/Ann", "01");
    assertThat(response.statusCode()).isEqualTo(200);
    SpanData request = span("POST /greet/{name}");
    SpanData call = span("call greeter/greet");
    SpanData attempt = span("greeter/greet");
    SpanData serve = span("serve greeter/greet");
    assertThat(SPANS.inTrace(traceId)).hasSize(4);
    assertThat(request.getParentSpanId()).isEqualTo("00000000000000aa");
    assertThat(request.getKind()).isEqualTo(SpanKind.SERVER);
    assertThat(request.getAttributes().get(STATUS)).isEqualTo(200);
    assertThat(request.getAttributes().get(ROUTE)).isEqualTo("/greet/{name}");
    assertThat(call.getParentSpanId()).isEqualTo(request.getSpanId());
    assertThat(call.getKind()).isEqualTo(SpanKind.INTERNAL);
    assertThat(call.getAttributes().get(ATTEMPTS)).isEqualTo(1);
    assertThat(attempt.getParentSpanId()).isEqualTo(call.getSpanId());
    assertThat(attempt.getKind()).isEqualTo(SpanKind.CLIENT);
    assertThat(attempt.getAttributes().get(ENDPOINT)).isEqualTo("left/0");
    assertThat(serve.getParentSpanId()).isEqualTo(attempt.getSpanId());
    assertThat(serve.getKind()).isEqualTo(SpanKind.SERVER);
    assertThat(serve.getAttributes().get(QUEUED)).isNotNegative();
    assertThat(serve.getEvents()).extracting("name").containsExactly("started");
    assertThat(List.of(request, call, attempt))
        .allMatch(span -> "ingress".equals(span.getAttributes().get(NODE)));
    assertThat(serve.getAttributes().get(NODE)).isEqualTo("left");
    assertThat(SPANS.inTrace(traceId))
        .allMatch(span -> span.getStatus().getStatusCode() == StatusCode.UNSET)
        .allMatch(span -> "vendor=x".equals(traceState(span)));
    assertThat(response.headers().firstValue("traceparent"))
        .hasValue("00-" + traceId + "-" + request.getSpanId() + "-01");
  }

  @Test
  void unsampledTraceHasNoSpans() throws Exception {
    HttpResponse<String> response = post("/greet/Ann", "00");
    assertThat(response.headers().firstValue("traceparent").orElseThrow())
        .startsWith("00-" + traceId)
        .endsWith("-00");
    // Make a second, sampled call and wait for its spans. Any spans of the unsampled request would
    // have been exported by then.
    int before = SPANS.all().size();
    assertThat(
            ingress
                .asService()
                .client(Greeter.CONTRACT)
                .<Greeter.Greeting>ask(r -> new Greeter.Greet("B", r)))
        .succeedsWithin(Duration.ofSeconds(10));
    await().until(() -> SPANS.all().size() >= before + 3);
    assertThat(SPANS.inTrace(traceId)).isEmpty();
  }

  @Test
  void nestedCallIsChildOfApplicationSpan() throws Exception {
    assertThat(post("/errand/delegate", "01").body()).contains("greeter");
    SpanData applicationSpan = span("own work");
    assertThat(applicationSpan.getParentSpanId())
        .isEqualTo(span("serve errand/delegate").getSpanId());
    assertThat(span("call greeter/greet").getParentSpanId()).isEqualTo(applicationSpan.getSpanId());
    assertThat(span("serve greeter/greet").getParentSpanId())
        .isEqualTo(span("greeter/greet").getSpanId());
  }

  @Test
  void applicationErrorFailsAllButIngressSpan() throws Exception {
    assertThat(post("/errand/refuse", "01").statusCode()).isEqualTo(422);
    for (String name : List.of("call errand/refuse", "errand/refuse", "serve errand/refuse")) {
      assertThat(span(name).getAttributes().get(ERROR_TYPE)).isEqualTo("MESH-REJECTED");
      assertThat(span(name).getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    }
    // An application error is a valid response, so the ingress span is not marked as failed.
    assertThat(span("POST /errand/refuse").getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
  }

  @Test
  void serviceExceptionFailsServerSpan() throws Exception {
    assertThat(post("/errand/trip", "01").statusCode()).isEqualTo(520);
    SpanData serve = span("serve errand/trip");
    assertThat(serve.getAttributes().get(ERROR_TYPE)).isEqualTo("MESH-SERVICE-FAILED");
    assertThat(serve.getAttributes().get(STARTED)).isEqualTo("yes");
    assertThat(span("POST /errand/trip").getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
  }

  @Test
  void deadlineEndsCallerAndServerSpans() throws Exception {
    assertThat(post("/errand/ponder", "01", "Mesh-Deadline", "1s").statusCode()).isEqualTo(520);
    for (String name : List.of("call errand/ponder", "errand/ponder", "serve errand/ponder")) {
      assertThat(span(name).getAttributes().get(ERROR_TYPE)).isEqualTo("MESH-DEADLINE");
    }
  }

  @Test
  void oneWayCallHasServerSpan() throws Exception {
    assertThat(post("/errand/note", "01", "Content-Type", "application/json").statusCode())
        .isEqualTo(202);
    assertThat(span("serve errand/note").getParentSpanId())
        .isEqualTo(span("errand/note").getSpanId());
  }

  @Test
  void rejectedAttemptAndRetryShareCallSpan() throws Exception {
    // Each caller may have only one call in flight per instance, so two callers are needed: one to
    // block the actor and one to fill its queue.
    blockOneCall(left);
    blockOneCall(right);
    List<SpanData> attemptSpans =
        await().until(TracingTest::findRetriedCall, attempts -> attempts.size() == 2);
    LEFT_GATE.release(OutcomeService.OPEN);
    SpanData first = attemptSpans.get(0);
    assertThat(attemptSpans)
        .extracting(span -> span.getAttributes().get(ENDPOINT))
        .containsExactlyInAnyOrder("left/0", "right/0");
    assertThat(attemptSpans)
        .extracting(span -> span.getAttributes().get(ATTEMPT))
        .containsExactly(1L, 2L);
    assertThat(attemptSpans.get(0).getAttributes().get(STARTED)).isEqualTo("no");
    assertThat(attemptSpans.get(1).getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
    SpanData rejection =
        await()
            .until(
                () ->
                    SPANS.all().stream()
                        .filter(span -> span.getParentSpanId().equals(first.getSpanId()))
                        .toList(),
                spans -> spans.size() == 1)
            .get(0);
    assertThat(rejection.getAttributes().get(ERROR_TYPE)).isEqualTo("MESH-QUEUE-FULL");
  }

  /**
   * Sends {@code Wait} requests from {@code caller} until one of them blocks on the node {@code
   * left}. Requests that are routed to the node {@code right} complete immediately.
   */
  private static void blockOneCall(MeshNode caller) {
    await()
        .until(
            () -> {
              MeshFuture<OutcomeService.Done> call =
                  caller
                      .asService()
                      .client(OutcomeService.CONTRACT)
                      .withDeadline(Duration.ofSeconds(30))
                      .ask(OutcomeService.Wait::new);
              try {
                call.get(1, SECONDS);
                return false;
              } catch (TimeoutException e) {
                return true;
              }
            });
  }

  /**
   * Makes a call, and then looks for a call that was rejected because of a full queue and succeeded
   * on retry. Returns the two attempt spans of that call, or an empty list if there is no such call
   * yet.
   */
  private static List<SpanData> findRetriedCall() {
    MeshFuture<OutcomeService.Done> call =
        ingress
            .asService()
            .client(OutcomeService.CONTRACT)
            .withDeadline(Duration.ofMillis(500))
            .ask(OutcomeService.Run::new);
    await().until(call::isDone);
    return SPANS.all().stream()
        .filter(span -> span.getKind() == SpanKind.CLIENT)
        .filter(span -> "MESH-QUEUE-FULL".equals(span.getAttributes().get(ERROR_TYPE)))
        .map(TracingTest::attemptsOfSameCall)
        .filter(
            attempts ->
                attempts.size() == 2
                    && attempts.get(1).getStatus().getStatusCode() == StatusCode.UNSET)
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns the attempt spans of the call that {@code attempt} belongs to. They are sorted by
   * attempt number, because spans from different threads can be exported in any order.
   */
  private static List<SpanData> attemptsOfSameCall(SpanData attempt) {
    return SPANS.all().stream()
        .filter(span -> span.getParentSpanId().equals(attempt.getParentSpanId()))
        .sorted(Comparator.comparingLong(span -> requireNonNull(span.getAttributes().get(ATTEMPT))))
        .toList();
  }

  /** Waits for the only span with the given name in this test's trace, and returns it. */
  private SpanData span(String name) {
    return await()
        .until(
            () ->
                SPANS.inTrace(traceId).stream()
                    .filter(span -> span.getName().equals(name))
                    .toList(),
            spans -> spans.size() == 1)
        .get(0);
  }

  private static String traceState(SpanData span) {
    StringBuilder text = new StringBuilder();
    span.getSpanContext()
        .getTraceState()
        .forEach((key, value) -> text.append(key).append('=').append(value));
    return text.toString();
  }

  private HttpResponse<String> post(String path, String flags, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + ingress.httpPort().orElseThrow() + path))
            .timeout(Duration.ofSeconds(20))
            .header("traceparent", "00-" + traceId + "-00000000000000aa-" + flags)
            .header("tracestate", "vendor=x")
            .POST(
                path.endsWith("note")
                    ? BodyPublishers.ofString("{\"text\":\"x\"}")
                    : BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }
}
