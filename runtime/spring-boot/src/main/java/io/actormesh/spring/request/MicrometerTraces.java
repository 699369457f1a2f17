package io.actormesh.spring.request;

import io.actormesh.runtime.call.TraceContext;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Reads the current span of Micrometer Tracing, which may use Brave instead of OpenTelemetry. */
final class MicrometerTraces {

  private static final int TRACE_ID_DIGITS = 32;

  private MicrometerTraces() {}

  /** Returns a supplier of the current trace context, or of null if there is none. */
  static Supplier<@Nullable TraceContext> of(BeanFactory beans) {
    Tracer tracer = beans.getBeanProvider(Tracer.class).getIfUnique();
    return () -> tracer == null ? null : convert(tracer.currentSpan());
  }

  private static @Nullable TraceContext convert(@Nullable Span span) {
    if (span == null) {
      return null;
    }
    String traceId = span.context().traceId();
    String padding = "0".repeat(Math.max(0, TRACE_ID_DIGITS - traceId.length()));
    String flags = Boolean.TRUE.equals(span.context().sampled()) ? "01" : "00";
    return TraceContext.parse(
            String.join("-", "00", padding + traceId, span.context().spanId(), flags), "")
        .orElse(null);
  }
}
