package io.actormesh.runtime.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.TraceContext;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the sampling decision of an HTTP client overrides the configured sampling ratio. */
class ClientSamplingTest {

  private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-";

  @ParameterizedTest
  @CsvSource({", 00, 00", ", 01, 01", "1.0, 00, 01", "1.0, 01, 01", "0.0, 00, 00", "0.0, 01, 00"})
  void configuredRatioOverridesClientDecision(
      Double ratio, String clientFlags, String expectedFlags) {
    Sampler sampler = ratio == null ? null : Sampler.traceIdRatioBased(ratio);
    Tracing tracing = new Tracing(TracerProvider.noop(), "a", sampler);

    TraceContext client = TraceContext.parse(TRACE + clientFlags, "").orElseThrow();

    assertThat(tracing.applyClientSampling(client).traceparent()).isEqualTo(TRACE + expectedFlags);
  }
}
