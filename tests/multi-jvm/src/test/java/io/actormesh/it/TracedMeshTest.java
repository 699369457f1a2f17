package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Traces a request through an ingress and two chained services, each in a separate JVM, and checks
 * the spans that the collector receives.
 */
@JvmMeshTest(ProbeNode.class)
@Tag("extended")
@StartsJvms
class TracedMeshTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String CLIENT_SPAN = "b7ad6b7169203331";

  @Test
  void requestThroughThreeJvmsProducesOneTrace(JvmMesh mesh) throws Exception {
    try (Collector collector = new Collector()) {
      List<JvmNode> nodes =
          Driver.start(
              mesh,
              node(mesh, collector, "ingress", "none"),
              node(mesh, collector, "middle", "relay"),
              node(mesh, collector, "far", "probe"));
      // An unsampled request opens the links, because a retried connection would add a span.
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  Http.post(nodes.get(0).uri("/relay/pass"), "{\"millis\":1}")
                      .body()
                      .contains("\"by\":\"far\""));
      HttpRequest request =
          HttpRequest.newBuilder(nodes.get(0).uri("/relay/pass"))
              .timeout(Duration.ofSeconds(30))
              .header("Content-Type", "application/json")
              .header("traceparent", "00-" + TRACE + "-" + CLIENT_SPAN + "-01")
              .POST(BodyPublishers.ofString("{\"millis\":1}"))
              .build();
      String body = HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
      assertThat(body).isEqualTo("{\"by\":\"far\",\"failure\":\"\"}");
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(collector.spansOfTrace(TRACE)).hasSize(7));
      assertSpanTree(collector.spansOfTrace(TRACE));
      assertThat(collector.tokens()).containsOnly("secret");
    }
  }

  /** Asserts that each span is the child of the previous span on the call path. */
  private static void assertSpanTree(List<Collector.ReceivedSpan> spans) {
    String parent = CLIENT_SPAN;
    parent = assertSpan(spans, "POST /relay/pass", SpanKind.SPAN_KIND_SERVER, "ingress", parent);
    parent = assertSpan(spans, "call relay/pass", SpanKind.SPAN_KIND_INTERNAL, "ingress", parent);
    parent = assertSpan(spans, "relay/pass", SpanKind.SPAN_KIND_CLIENT, "ingress", parent);
    parent = assertSpan(spans, "serve relay/pass", SpanKind.SPAN_KIND_SERVER, "middle", parent);
    parent = assertSpan(spans, "call probe/work", SpanKind.SPAN_KIND_INTERNAL, "middle", parent);
    parent = assertSpan(spans, "probe/work", SpanKind.SPAN_KIND_CLIENT, "middle", parent);
    String last = assertSpan(spans, "serve probe/work", SpanKind.SPAN_KIND_SERVER, "far", parent);
    assertThat(last).isNotEqualTo(parent);
    assertThat(singleSpan(spans, "POST /relay/pass").attributes())
        .containsEntry("http.response.status_code", "200");
    assertThat(singleSpan(spans, "probe/work").attributes())
        .containsEntry("mesh.endpoint", "far/0");
    assertThat(Integer.parseInt(attribute(singleSpan(spans, "probe/work"), "mesh.served_us")))
        .isPositive();
  }

  private static String assertSpan(
      List<Collector.ReceivedSpan> spans, String name, SpanKind kind, String node, String parent) {
    Collector.ReceivedSpan span = singleSpan(spans, name);
    assertThat(span.kind()).as(name).isEqualTo(kind);
    assertThat(span.parent()).as(name).isEqualTo(parent);
    assertThat(span.attributes()).as(name).containsEntry("mesh.node", node);
    assertThat(span.resource())
        .containsAllEntriesOf(Map.of("service.name", "traced", "service.instance.id", node));
    return span.id();
  }

  private static Collector.ReceivedSpan singleSpan(
      List<Collector.ReceivedSpan> spans, String name) {
    List<Collector.ReceivedSpan> found = spans.stream().filter(s -> s.name().equals(name)).toList();
    assertThat(found).as(name).hasSize(1);
    return found.get(0);
  }

  private static String attribute(Collector.ReceivedSpan span, String key) {
    return span.attributes().getOrDefault(key, "-1");
  }

  private static JvmNodeBuilder node(
      JvmMesh mesh, Collector collector, String name, String services) {
    return mesh.node(name)
        .env("MESH_SERVICES", services)
        .jvm(
            "-Dactormesh.tracing.enabled=on",
            "-Dactormesh.tracing.endpoint=" + collector.endpoint(),
            "-Dactormesh.tracing.service-name=traced",
            "-Dactormesh.tracing.interval=100ms",
            "-Dactormesh.tracing.sample-ratio=0.0",
            "-Dactormesh.tracing.headers.X-Token=secret");
  }
}
