package io.actormesh.runtime.exchange;

import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Limits the duration of an HTTP exchange. A request's own timeout covers only the headers. */
public final class TimedExchange {
  private TimedExchange() {}

  /**
   * Starts an untraced exchange, and cancels it unless the whole response arrives in time.
   *
   * @param executor completes the result, because on small machines the HTTP client completes its
   *     futures on a pool that starts a thread per task
   * @param noResponse converts the failure of the exchange
   */
  public static <T> CompletableFuture<HttpResponse<T>> run(
      Supplier<CompletableFuture<HttpResponse<T>>> send,
      Duration timeout,
      Executor executor,
      Function<Throwable, RuntimeException> noResponse) {
    CompletableFuture<HttpResponse<T>> exchange = Untraced.call(send::get);
    return Timers.system()
        .orTimeout(exchange.copy(), timeout)
        .handleAsync(
            (response, failure) -> {
              if (failure != null) {
                exchange.cancel(true);
                throw noResponse.apply(failure);
              }
              return response;
            },
            executor);
  }
}
