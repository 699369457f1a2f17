package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.opentelemetry.api.trace.Span;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Runs a node under the OpenTelemetry Java agent, without tracing settings. */
@Tag("release")
@StartsJvms
class TracingAgentTest {
  /**
   * Replies with the trace IDs of the handler, the MDC, a nested call, its callback and a timer.
   */
  record Traces(ActorRef<List<String>> replyTo) {}

  /** The application under the agent. */
  public static final class Application {
    private static final ServiceContract<Traces> FRONT = ServiceContract.of("front", Traces.class);
    private static final ServiceContract<Traces> BACK = ServiceContract.of("back", Traces.class);

    private Application() {}

    public static void main(String[] arguments) {
      MeshNode.builder()
          .hostWith(
              FRONT,
              clients ->
                  Behaviors.receive((context, call) -> handle(call, clients, context.getSystem())))
          .host(
              BACK,
              () ->
                  Behaviors.receiveMessage(
                      call -> {
                        call.replyTo().tell(List.of(traceId()));
                        return Behaviors.same();
                      }))
          .expose(FRONT, http -> http.get("/traces", Traces.class))
          .start();
    }

    private static Behavior<Traces> handle(
        Traces call, ServiceClients clients, ActorSystem<?> system) {
      String own = traceId();
      String logged = String.valueOf(MDC.get("traceId"));
      CompletionStage<String> timer =
          Patterns.after(
              Duration.ofMillis(10), system, () -> CompletableFuture.completedFuture(traceId()));
      MeshReplies.reply(
          call.replyTo(),
          clients
              .onBehalfOf(call.replyTo())
              .client(BACK)
              .<List<String>>ask(Traces::new)
              .thenCombineAsync(
                  timer, (nested, later) -> List.of(own, logged, nested.get(0), traceId(), later)));
      return Behaviors.same();
    }

    private static String traceId() {
      return Span.current().getSpanContext().getTraceId();
    }
  }

  @Test
  void concurrentRequestsKeepTheirSampledAndUnsampledTraces() {
    try (JvmMesh mesh = JvmMesh.of(Application.class, 1)) {
      JvmNode node =
          mesh.node("a")
              .jvm(
                  "-javaagent:"
                      + Path.of("target/agent/opentelemetry-javaagent.jar").toAbsolutePath(),
                  "-Dotel.traces.exporter=none",
                  "-Dotel.metrics.exporter=none",
                  "-Dotel.logs.exporter=none")
              .launch();
      // The agent inspects every class, which multiplies the time of a start.
      node.awaitReady(JvmMesh.START_LIMIT.multipliedBy(2));
      HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      for (int round = 1; round <= 10; round++) {
        Map<String, CompletableFuture<HttpResponse<String>>> responses = new HashMap<>();
        for (int user = 0; user < 8; user++) {
          String trace =
              HexFormat.of().toHexDigits((long) round) + HexFormat.of().toHexDigits((long) user);
          responses.put(
              trace,
              http.sendAsync(
                  HttpRequest.newBuilder(node.uri("/traces"))
                      .header("traceparent", "00-" + trace + "-00f067aa0ba902b7-0" + user % 2)
                      .build(),
                  HttpResponse.BodyHandlers.ofString()));
        }
        responses.forEach(
            (trace, response) ->
                assertThat(response.join().body().split(",", -1))
                    .hasSize(5)
                    .allMatch(seen -> seen.contains(trace), trace));
      }
    }
  }
}
