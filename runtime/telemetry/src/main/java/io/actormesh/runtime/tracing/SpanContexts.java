package io.actormesh.runtime.tracing;

import io.actormesh.runtime.call.TraceContext;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.TraceStateBuilder;

/** Converts between the mesh's trace contexts and OpenTelemetry's. */
final class SpanContexts {

  private SpanContexts() {}

  /** Converts a trace context to the span context of a parent, which may be on another node. */
  static SpanContext toSpan(TraceContext trace) {
    String parent = trace.traceparent();
    return SpanContext.createFromRemoteParent(
        parent.substring(3, 35),
        parent.substring(36, 52),
        TraceFlags.fromByte(trace.flags()),
        parseState(trace.state()));
  }

  static TraceContext toTrace(SpanContext span) {
    String traceId = span.getTraceId();
    return new TraceContext(
        Long.parseUnsignedLong(traceId, 0, 16, 16),
        Long.parseUnsignedLong(traceId, 16, 32, 16),
        Long.parseUnsignedLong(span.getSpanId(), 16),
        span.getTraceFlags().asByte(),
        formatState(span.getTraceState()));
  }

  /** Parses a {@code tracestate} header. Entries that OpenTelemetry rejects are omitted. */
  private static TraceState parseState(String header) {
    if (header.isEmpty()) {
      return TraceState.getDefault();
    }
    TraceStateBuilder state = TraceState.builder();
    String[] entries = header.split(",", -1);
    // The builder prepends each entry, so the entries are added in reverse order.
    for (int i = entries.length - 1; i >= 0; i--) {
      String entry = entries[i].strip();
      int equals = entry.indexOf('=');
      if (equals > 0) {
        state.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return state.build();
  }

  private static String formatState(TraceState state) {
    if (state.isEmpty()) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    state.forEach(
        (key, value) -> {
          text.append(text.isEmpty() ? "" : ",").append(key).append('=').append(value);
        });
    return text.toString();
  }
}
