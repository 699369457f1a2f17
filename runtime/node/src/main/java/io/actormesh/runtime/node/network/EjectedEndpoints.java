package io.actormesh.runtime.node.network;

import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** This node's outlier ejection state for all services. Thread-safe. */
public final class EjectedEndpoints {

  private final RandomGenerator random;
  private final Ticker ticker;
  private volatile Runnable changeListener = () -> {};
  private final Map<String, ServiceOutliers> services = new ConcurrentHashMap<>();

  EjectedEndpoints(RandomGenerator random, Ticker ticker) {
    this.random = random;
    this.ticker = ticker;
  }

  /** Creates an outlier detector for the endpoints of a service. */
  OutlierDetector newDetector(String service) {
    return new OutlierDetector(
        random,
        services.computeIfAbsent(service, name -> new ServiceOutliers(name, this::notifyChanged)));
  }

  /**
   * Sets the listener that is invoked when an endpoint is ejected or restored. The listener must
   * return quickly.
   */
  public void onChange(Runnable listener) {
    changeListener = listener;
  }

  /** Notifies the listener that the set of available endpoints may have changed. */
  void notifyChanged() {
    changeListener.run();
  }

  /** Writes the metrics of each service that has at least one endpoint. */
  public void writeMetrics(EndpointDirectory endpoints, MetricWriter node) {
    services.forEach(
        (service, outliers) -> {
          ServiceRoute route = endpoints.displayedRoute(service);
          List<Endpoint> all = route.endpoints().endpoints();
          if (!all.isEmpty()) {
            MetricWriter out = node.with("service", service);
            out.counters(
                "mesh_ejections",
                "Number of endpoint ejections. `cause` is `failures` (consecutive failures),"
                    + " `success-rate`, `latency` or `callers` (a quorum of other callers).",
                "cause",
                outliers.ejections());
            out.gauge(
                "mesh_ejected",
                "Number of endpoints that are currently ejected.",
                all.stream().filter(endpoint -> endpoint.ejection().ejected()).count());
            out.gauge(
                "mesh_panic",
                "Whether ejections are ignored because too many endpoints are failing.",
                route.isInPanicMode(ticker.nowNanos()));
          }
        });
  }
}
