package io.actormesh.router.cluster;

import io.actormesh.router.CallerLocality;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.TrackRecord;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The writer of a route whose endpoints come from service discovery instead of the registry.
 * Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ExternalRoute {

  private final ServiceRoute route;
  private final Supplier<RouteSettings> settings;
  private final LongSupplier nanoTime;
  private CallerLocality callerLocality;

  /** The endpoints of the first non-empty update, which are exempt from slow start. */
  private Set<EndpointId> initial = Set.of();

  ExternalRoute(
      ServiceRoute route,
      Supplier<RouteSettings> settings,
      CallerLocality callerLocality,
      LongSupplier nanoTime) {
    this.route = route;
    this.settings = settings;
    this.callerLocality = callerLocality;
    this.nanoTime = nanoTime;
  }

  public ServiceRoute route() {
    return route;
  }

  /**
   * Replaces the endpoints. To preserve the load and ejection state of an endpoint, pass the same
   * object again, or the result of {@link Endpoint#with}.
   */
  public synchronized void update(List<Endpoint> endpoints) {
    EndpointSet existing = route.endpoints();
    if (endpoints.equals(existing.endpoints())
        && callerLocality.equals(existing.callerLocality())) {
      return;
    }
    if (initial.isEmpty()) {
      initial = endpoints.stream().map(Endpoint::id).collect(Collectors.toSet());
    }
    long now = nanoTime.getAsLong();
    for (Endpoint endpoint : endpoints) {
      if (endpoint.info().state() == EndpointState.READY) {
        endpoint.trackRecord().readySince(initial.contains(endpoint.id()) ? TrackRecord.WARM : now);
      }
    }
    route.publish(new EndpointSet(existing.version() + 1, endpoints, callerLocality), false);
  }

  synchronized void setCallerLocality(CallerLocality locality) {
    callerLocality = locality;
    update(route.endpoints().endpoints());
  }

  synchronized void reconfigure() {
    route.configure(settings.get());
  }
}
