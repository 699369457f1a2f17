package io.actormesh.runtime.client;

import static io.actormesh.runtime.tracing.SpanAttributes.ATTEMPT;
import static io.actormesh.runtime.tracing.SpanAttributes.ENDPOINT;
import static io.actormesh.runtime.tracing.SpanAttributes.OPERATION;
import static io.actormesh.runtime.tracing.SpanAttributes.RPC_SYSTEM;
import static io.actormesh.runtime.tracing.SpanAttributes.SERVICE;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.opentelemetry.api.trace.SpanKind;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * The recorded span of a call.
 *
 * @hidden
 */
@ApiStatus.Internal
public record CallSpan(Tracing tracing, MeshSpan span) {

  /** Starts the span of an attempt. */
  public MeshSpan attempt(OperationTarget<?> target, Endpoint endpoint, int number) {
    return tracing
        .startChild(span, target.path(), SpanKind.CLIENT)
        .set(RPC_SYSTEM, "actormesh")
        .set(SERVICE, target.key().service())
        .set(OPERATION, target.key().operation())
        .set(ENDPOINT, endpoint.label())
        .set(ATTEMPT, number);
  }

  /** Returns the attribute value of a constant. */
  public static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
