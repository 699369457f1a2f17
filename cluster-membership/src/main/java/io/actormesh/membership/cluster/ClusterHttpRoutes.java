package io.actormesh.membership.cluster;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.management.cluster.javadsl.ClusterHttpManagementRoutes;
import org.jspecify.annotations.Nullable;

/**
 * Serves Pekko Management's cluster routes: members, events and shards. Nothing can be changed
 * through it.
 */
public final class ClusterHttpRoutes {

  /** The first segment of the paths that are answered here. */
  public static final String PATH = "cluster";

  private final ActorSystem<?> system;
  private @Nullable Function<HttpRequest, CompletionStage<HttpResponse>> routes;

  private ClusterHttpRoutes(ActorSystem<?> system) {
    this.system = system;
  }

  /** Makes the answers. The system must be that of a node. */
  public static Function<HttpRequest, CompletionStage<HttpResponse>> of(ActorSystem<?> system) {
    ClusterHttpRoutes own = new ClusterHttpRoutes(system);
    return request -> own.routes().apply(request);
  }

  /**
   * Made for the first request: most nodes get none, and it would be a twentieth of their start.
   */
  private synchronized Function<HttpRequest, CompletionStage<HttpResponse>> routes() {
    if (routes == null) {
      Cluster cluster = Cluster.get(Adapter.toClassic(system));
      routes = ClusterHttpManagementRoutes.readOnly(cluster).function(system);
    }
    return routes;
  }
}
