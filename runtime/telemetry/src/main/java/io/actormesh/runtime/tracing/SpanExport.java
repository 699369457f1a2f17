package io.actormesh.runtime.tracing;

import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.telemetry.BatchWorker;
import io.actormesh.runtime.telemetry.OutputStats;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports spans in batches over OTLP. A slow or unavailable collector does not affect the node: the
 * spans are dropped and counted, and one line is logged when the outage starts and one when it
 * ends.
 */
public final class SpanExport implements SpanProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(SpanExport.class);

  private final String destination;
  private final SpanExporter exporter;
  private final OutputStats stats;
  private final BatchWorker<ReadableSpan> worker;
  private final Duration timeout;
  private final SdkTracerProvider provider;

  /** Whether the last export failed. Accessed only by the worker thread. */
  private boolean failing;

  private SpanExport(TracingSettings settings, SpanExporter exporter, OutputStats stats) {
    // The URL may contain a password or a token.
    this.destination = settings.endpoint().replaceFirst("//[^/]*@", "//").split("\\?", 2)[0];
    this.exporter = exporter;
    this.stats = stats;
    this.timeout = settings.exportTimeout();
    this.provider =
        SdkTracerProvider.builder()
            .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(settings.sampleRatio())))
            .setResource(resource(settings))
            .addSpanProcessor(this)
            .build();
    this.worker =
        BatchWorker.start(
            "actormesh-spans",
            new BatchWorker.Limits(settings.queue(), settings.batch(), settings.interval()),
            stats,
            this::export,
            exporter::shutdown);
  }

  /** Starts exporting spans to the configured OTLP endpoint. */
  public static SpanExport start(TracingSettings settings, OutputStats stats) {
    return start(settings, otlp(settings), stats);
  }

  /** Starts exporting spans with a custom exporter. */
  static SpanExport start(TracingSettings settings, SpanExporter exporter, OutputStats stats) {
    return new SpanExport(settings, exporter, stats);
  }

  private static SpanExporter otlp(TracingSettings settings) {
    OtlpHttpSpanExporterBuilder builder =
        OtlpHttpSpanExporter.builder()
            .setEndpoint(settings.endpoint())
            .setTimeout(settings.exportTimeout());
    settings.headers().forEach(builder::addHeader);
    ExporterLog.silence();
    return builder.build();
  }

  private static Resource resource(TracingSettings settings) {
    AttributesBuilder attributes = Attributes.builder();
    settings.resource().forEach(attributes::put);
    return Resource.create(attributes.build());
  }

  /** Returns the tracer provider whose spans are exported. */
  public TracerProvider provider() {
    return provider;
  }

  /**
   * Exports all spans that have ended so far. The stage completes when they have been sent or the
   * export timeout has elapsed.
   */
  public CompletionStage<Void> flush() {
    return worker.flush(timeout);
  }

  /**
   * Exports the queued spans and shuts down. The stage completes when that is done or the given
   * time has elapsed.
   */
  public CompletionStage<Void> close(Duration closeTimeout) {
    return worker.close(closeTimeout);
  }

  private void export(List<ReadableSpan> spans) {
    CompletableResultCode result =
        Untraced.call(() -> exporter.export(spans.stream().map(ReadableSpan::toSpanData).toList()))
            .join(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (result.isSuccess()) {
      stats.written(spans.size());
      onSuccess();
    } else {
      stats.failed(spans.size());
      onFailure(result.getFailureThrowable());
    }
  }

  private void onSuccess() {
    if (failing) {
      LOG.info("Span export to {} has recovered", destination);
    }
    failing = false;
  }

  private void onFailure(@Nullable Throwable cause) {
    if (!failing) {
      String reason =
          cause == null ? "no response within " + timeout.toMillis() + " ms" : cause.toString();
      LOG.warn(
          "Failed to export spans to {}; dropping spans until the export succeeds again: {}",
          destination,
          reason);
    }
    failing = true;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    if (span.getSpanContext().isSampled()) {
      worker.offer(span);
    }
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }
}
