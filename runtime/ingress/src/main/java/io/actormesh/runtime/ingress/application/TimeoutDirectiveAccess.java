package io.actormesh.runtime.ingress.application;

import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;
import org.apache.pekko.japi.Function;
import scala.Function1;
import scala.concurrent.duration.Duration;

/**
 * Connects Pekko's timeout directives, such as {@code withRequestTimeout}, to a {@link
 * RouteTimeout}. The directives find the timeout only through the interface implemented here. Pekko
 * marks it as not intended for inheritance, so check this class when upgrading Pekko HTTP.
 */
@SuppressWarnings("deprecation") // The interface uses Pekko's deprecated function type.
final class TimeoutDirectiveAccess implements org.apache.pekko.http.scaladsl.TimeoutAccess {

  private final HttpRequest request;
  private final RouteTimeout timeout;

  private TimeoutDirectiveAccess(HttpRequest request, RouteTimeout timeout) {
    this.request = request;
    this.timeout = timeout;
  }

  /** Returns the request with the synthetic header that the directives look for. */
  static HttpRequest addTo(HttpRequest request, RouteTimeout timeout) {
    return request.addHeader(TimeoutAccess.create(new TimeoutDirectiveAccess(request, timeout)));
  }

  @Override
  public Duration timeout() {
    java.time.Duration current = timeout.timeout();
    return current.equals(RouteTimeout.INFINITE)
        ? Duration.Inf()
        : Duration.create(current.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void updateTimeout(java.time.Duration newTimeout) {
    timeout.setTimeout(newTimeout);
  }

  @Override
  public void updateTimeout(Duration newTimeout) {
    updateTimeout(
        newTimeout.isFinite()
            ? java.time.Duration.ofNanos(newTimeout.toNanos())
            : RouteTimeout.INFINITE);
  }

  @Override
  public void updateHandler(Function<HttpRequest, HttpResponse> handler) {
    timeout.setCustomResponse(
        () -> {
          try {
            return handler.apply(request);
          } catch (Exception e) {
            throw new IllegalStateException("The route's timeout handler failed", e);
          }
        });
  }

  @Override
  public void updateHandler(
      Function1<
              org.apache.pekko.http.scaladsl.model.HttpRequest,
              org.apache.pekko.http.scaladsl.model.HttpResponse>
          handler) {
    Function<HttpRequest, HttpResponse> javaHandler =
        timedOut -> handler.apply((org.apache.pekko.http.scaladsl.model.HttpRequest) timedOut);
    updateHandler(javaHandler);
  }

  @Override
  public void update(java.time.Duration newTimeout, Function<HttpRequest, HttpResponse> handler) {
    updateHandler(handler);
    updateTimeout(newTimeout);
  }

  @Override
  public void update(Duration newTimeout, Function<HttpRequest, HttpResponse> handler) {
    updateHandler(handler);
    updateTimeout(newTimeout);
  }

  @Override
  public void update(
      Duration newTimeout,
      Function1<
              org.apache.pekko.http.scaladsl.model.HttpRequest,
              org.apache.pekko.http.scaladsl.model.HttpResponse>
          handler) {
    updateHandler(handler);
    updateTimeout(newTimeout);
  }
}
