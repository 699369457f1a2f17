package io.actormesh.runtime.ingress.observe;

import io.actormesh.runtime.client.RequestScope;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.runtime.telemetry.IngressStats;
import io.actormesh.runtime.telemetry.SpoolStats;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.throttle.share.LimitHolder;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Observes ingress requests in order to record metrics. The methods are called on request threads
 * and must return quickly.
 */
@FunctionalInterface
public interface IngressObserver {

  /** The route label for requests that match no route. */
  String NO_ROUTE = "(no route)";

  /** The route label for requests that are rejected by the concurrency limit. */
  String REJECTED = "(refused)";

  /** The route label for all requests that are passed to the application's Pekko HTTP routes. */
  String APPLICATION = RequestScope.ROUTE;

  /** An observer that records nothing. */
  IngressObserver NONE = route -> RouteObserver.NONE;

  /**
   * Returns the observer for the requests of a route. This method is called once per route.
   *
   * @param route the method and path template, such as {@code GET /orders/{id}}, or one of the
   *     route label constants
   */
  RouteObserver route(String route);

  /**
   * Called when a request is rejected because of its credentials or invalid HTTP framing.
   *
   * @param reason a label from a small fixed set, such as {@code expired}
   */
  default void onRejected(String reason) {}

  /**
   * Called when a request is rejected because it exceeds a limit of the ingress.
   *
   * @param code the failure code of the rejection
   */
  default void onLimitExceeded(FailureCode code) {}

  /** Called with the largest holder of a limit that has rejected a request. */
  default void onLimitHeld(LimitHolder holder) {}

  /**
   * Called when the ingress forcibly closes a connection, for example because the client violated
   * the protocol.
   *
   * @param reason a label from a small fixed set, such as {@code flood}
   */
  default void onConnectionAborted(String reason) {}

  /**
   * Registers the supplier of information about the server certificate. This method is called once,
   * and only if TLS is enabled.
   */
  default void registerCertificate(Supplier<CertificateSnapshot> source) {}

  /** Registers the supplier of the disk usage of uploads. This method is called once. */
  default void registerSpool(Supplier<SpoolStats> source) {}

  /** Creates an observer that records events in the given node metrics. */
  static IngressObserver into(CallMetrics metrics) {
    return new IngressObserver() {
      @Override
      public RouteObserver route(String route) {
        return new StatsObserver(metrics.ingress(route));
      }

      @Override
      public void onRejected(String reason) {
        metrics.ingressRejected(reason);
      }

      @Override
      public void onLimitExceeded(FailureCode code) {
        metrics.ingressLimited(code.code());
      }

      @Override
      public void onLimitHeld(LimitHolder holder) {
        metrics.limitHolders().record(holder);
      }

      @Override
      public void onConnectionAborted(String reason) {
        metrics.ingressConnectionAborted(reason);
      }

      @Override
      public void registerSpool(Supplier<SpoolStats> source) {
        metrics.add(out -> source.get().writeMetrics(out));
      }

      @Override
      public void registerCertificate(Supplier<CertificateSnapshot> source) {
        metrics.certificates().add("ingress", () -> Optional.of(source.get().expiry()));
        metrics.add(out -> source.get().writeIngressMetrics(out));
      }
    };
  }

  /**
   * Observes the requests of one route. Each call to {@link #begin} is followed by exactly one call
   * to {@link #end}.
   */
  interface RouteObserver {

    /** An observer that records nothing. */
    RouteObserver NONE =
        new RouteObserver() {
          @Override
          public void begin() {}

          @Override
          public void end(int status, long nanos) {}
        };

    /** Called when a request has been matched to the route. */
    void begin();

    /**
     * Called when the response to a request is ready.
     *
     * @param status the HTTP status of the response
     * @param nanos the time from the arrival of the request headers to the response, in nanoseconds
     */
    void end(int status, long nanos);

    /**
     * Called when a stream starts. Each call is followed by exactly one call to {@link #streamEnd}.
     */
    default void streamBegin() {}

    /** Records the numbers of stream elements sent to and received from the client. */
    default void streamElements(long sent, long received) {}

    /** Records the number of bytes of a streaming response that were passed to the HTTP server. */
    default void streamBytes(long sent) {}

    /** Called when a stream terminates. */
    default void streamEnd(StreamEnd outcome) {}
  }

  /** An observer that records events in the metrics of one route. */
  record StatsObserver(IngressStats stats) implements RouteObserver {
    @Override
    public void begin() {
      stats.recordStart();
    }

    @Override
    public void end(int status, long nanos) {
      stats.recordEnd(status, nanos);
    }

    @Override
    public void streamBegin() {
      stats.streams().recordStart();
    }

    @Override
    public void streamElements(long sent, long received) {
      stats.streams().recordElements(sent, received);
    }

    @Override
    public void streamEnd(StreamEnd outcome) {
      stats.streams().recordEnd(outcome);
    }
  }
}
