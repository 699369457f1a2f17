package io.actormesh.runtime.ingress;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.Rate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A gateway that records each call and completes it with the result configured by the test. */
public final class FakeGateway implements CallGateway {

  public final List<Object> messages = new CopyOnWriteArrayList<>();
  final List<CallOptions> options = new CopyOnWriteArrayList<>();

  /** The remaining request quota that is reported for every client, or null for no quota. */
  volatile @Nullable RemainingQuota quota;

  /** The byte rate limiter that all clients share, or null for no limit. */
  volatile @Nullable CallerBytes bytes;

  /** Whether services are reported as keyed or singleton services. */
  private volatile Function<Object, CompletionStage<Object>> handler =
      message -> CompletableFuture.completedFuture(new Shop.Greeting("Hello, Ann!"));

  @Override
  public @Nullable RemainingQuota remainingQuota(String service, int flow) {
    return quota;
  }

  @Override
  public @Nullable CallerBytes callerBytes(String service, int flow) {
    return bytes;
  }

  /** Limits the combined traffic of all clients to the given number of bytes per second. */
  void limitByteRate(long bytesPerSecond, Ticker ticker) {
    PerCallerRateLimiter rates =
        new PerCallerRateLimiter(
            "throttle.byte-rate",
            () -> Rate.perSecond(bytesPerSecond).withBurst(bytesPerSecond),
            ticker.nowNanos());
    bytes = new CallerBytes(rates, new LimitStats("throttle.byte-rate"), 1, false, ticker);
  }

  public void replyWith(Object reply) {
    handler = message -> CompletableFuture.completedFuture(reply);
  }

  void failWith(Throwable failure) {
    handler = message -> CompletableFuture.failedFuture(failure);
  }

  public void respondWith(Function<Object, CompletionStage<Object>> function) {
    handler = function;
  }

  @Override
  public <C> CompletionStage<Object> call(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions callOptions) {
    messages.add(message);
    options.add(callOptions);
    return handler.apply(message);
  }

  @Override
  public <C> Map<String, Object> explain(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions callOptions) {
    return Map.of("picked", "a/0");
  }
}
