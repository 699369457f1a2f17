package io.actormesh.membership.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.management.cluster.javadsl.ClusterHttpManagementRoutes;
import org.jspecify.annotations.Nullable;

/** Serves Pekko Management's cluster routes for members, events and shards in read-only mode. */
public final class ClusterHttpRoutes {

  /** The first path segment of these routes. */
  public static final String PATH = "cluster";

  private final ActorSystem<?> system;

  @GuardedBy("this") private @Nullable Function<HttpRequest, CompletionStage<HttpResponse>> routes;

  private ClusterHttpRoutes(ActorSystem<?> system) {
    this.system = system;
  }

  /** Creates the request handler. The actor system must belong to a mesh node. */
  public static Function<HttpRequest, CompletionStage<HttpResponse>> of(ActorSystem<?> system) {
    ClusterHttpRoutes instance = new ClusterHttpRoutes(system);
    return request -> instance.routes().apply(request);
  }

  /**
   * Returns the routes, creating them on the first request. Most nodes never receive such a
   * request, and eager creation would account for about 5% of the startup time.
   */
  private synchronized Function<HttpRequest, CompletionStage<HttpResponse>> routes() {
    if (routes == null) {
      Cluster cluster = Cluster.get(Adapter.toClassic(system));
      routes = ClusterHttpManagementRoutes.readOnly(cluster).function(system);
    }
    return routes;
  }
}
