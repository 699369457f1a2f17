package io.actormesh.runtime.external;

import io.actormesh.runtime.external.http.Upstream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A single health check request to an endpoint. */
@FunctionalInterface
interface HealthProbe {

  /**
   * The result of a probe.
   *
   * @param failure the reason why the endpoint is unhealthy, or null if it is healthy
   */
  record Result(@Nullable String failure) {

    static final Result HEALTHY = new Result(null);

    boolean isHealthy() {
      return failure == null;
    }
  }

  /**
   * Starts the probe. The future never fails, and completing it aborts the probe.
   *
   * @param startTimeout runs when the probe's request is sent. Until then, the connect timeout
   *     applies, because the handshakes with a distant endpoint take several round trips
   */
  CompletableFuture<Result> run(Runnable startTimeout);

  /**
   * Returns the probe for a value of the {@code health-check} setting, or null for {@code none}.
   *
   * @param tcp creates a client without connections
   */
  static @Nullable HealthProbe of(
      String setting, Upstream http, Upstream grpc, Supplier<Upstream> tcp) {
    if (setting.startsWith("/")) {
      return startTimeout -> HealthProbes.http(http, setting, startTimeout);
    }
    if (setting.startsWith("grpc")) {
      return startTimeout ->
          HealthProbes.grpc(grpc, setting.replaceFirst("grpc:?", ""), startTimeout);
    }
    return setting.equals("tcp") ? startTimeout -> HealthProbes.tcp(tcp.get()) : null;
  }
}
