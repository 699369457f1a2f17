package io.actormesh.runtime.node.system;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.log.AccessLog;
import io.actormesh.runtime.ingress.request.RequestRecords;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.tracing.SpanExport;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.tracing.TracingAgent;
import io.actormesh.runtime.tracing.TracingSettings;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The access log and tracing of a node. Each can be disabled independently. */
public final class Telemetry {

  /** The timeout for flushing the access log during a drain. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  /** The timeout for closing the access log or the span exporter when the node terminates. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final @Nullable Tracing tracing;
  private final @Nullable SpanExport export;
  private final @Nullable AccessLog accessLog;
  private final InstantSource clock;

  private Telemetry(
      @Nullable Tracing tracing,
      @Nullable SpanExport export,
      @Nullable AccessLog accessLog,
      InstantSource clock) {
    this.tracing = tracing;
    this.export = export;
    this.accessLog = accessLog;
    this.clock = clock;
  }

  static Telemetry start(
      NodePlan plan,
      String node,
      CallMetrics metrics,
      RandomGenerator random,
      InstantSource clock,
      StartedParts started) {
    AccessLog log = accessLog(plan.settings().ingress(), metrics, random);
    if (log != null) {
      started.add("access log", StopPhase.DEFAULT, log, output -> output.close(CLOSE_TIMEOUT));
    }
    OpenTelemetry provided = plan.openTelemetry();
    if (provided == null && !plan.settings().tracing().enabled() && TracingAgent.isActive()) {
      provided = GlobalOpenTelemetry.get();
    }
    if (provided != null) {
      return new Telemetry(tracing(provided.getTracerProvider(), plan, node), null, log, clock);
    }
    if (!plan.settings().tracing().enabled()) {
      return new Telemetry(null, null, log, clock);
    }
    SpanExport export = SpanExport.start(settings(plan.settings(), node), metrics.output("spans"));
    started.add("span export", StopPhase.DEFAULT, export, output -> output.close(CLOSE_TIMEOUT));
    return new Telemetry(tracing(export.provider(), plan, node), export, log, clock);
  }

  private static Tracing tracing(TracerProvider provider, NodePlan plan, String node) {
    NodeSettings.Tracing settings = plan.settings().tracing();
    return new Tracing(
        provider,
        node,
        settings.honorClientSampling() ? null : Sampler.traceIdRatioBased(settings.sampleRatio()));
  }

  private static @Nullable AccessLog accessLog(
      NodeSettings.Ingress ingress, CallMetrics metrics, RandomGenerator random) {
    return ingress.accessLog().enabled() && ingress.port().isPresent()
        ? AccessLog.start(ingress.accessLog(), random, metrics.output("access-log"))
        : null;
  }

  private static TracingSettings settings(NodeSettings node, String name) {
    NodeSettings.Tracing tracing = node.tracing();
    Map<String, String> resource = new HashMap<>();
    resource.put("service.name", tracing.serviceName().orElse(node.cluster().name()));
    resource.put("service.instance.id", name);
    resource.put("service.version", node.node().version());
    if (!node.node().zone().isEmpty()) {
      resource.put("cloud.availability_zone", node.node().zone());
    }
    resource.putAll(tracing.resource());
    return new TracingSettings(
        tracing.endpoint(),
        tracing.headers(),
        tracing.sampleRatio(),
        resource,
        tracing.queue(),
        tracing.batch(),
        tracing.interval(),
        tracing.exportTimeout());
  }

  /**
   * Returns the {@link Tracing} instance that creates this node's spans, or null if tracing is
   * disabled.
   */
  public @Nullable Tracing tracing() {
    return tracing;
  }

  /**
   * Returns the recorder of ingress requests, or null if both the access log and tracing are
   * disabled.
   */
  public @Nullable RequestRecords requests(Ticker ticker) {
    return RequestRecords.of(accessLog, tracing, clock, ticker);
  }

  /**
   * Flushes the pending spans and access log entries. The wait is bounded by the export timeout and
   * the access log's flush timeout.
   */
  public CompletionStage<Void> flush() {
    CompletionStage<Void> spans = export == null ? completed() : export.flush();
    return accessLog == null
        ? spans
        : spans.thenCombine(accessLog.flush(FLUSH_TIMEOUT), (sent, written) -> null);
  }

  private static CompletionStage<Void> completed() {
    return CompletableFuture.completedFuture(null);
  }
}
