package io.actormesh.membership.formation;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.server.directives.RouteAdapter;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.scaladsl.ManagementRouteProviderSettings;

/** Serves {@code GET /bootstrap/seed-nodes} to nodes that are searching for a cluster to join. */
public final class ContactRoute {

  /** The first path segment of this route. */
  public static final String PATH = "bootstrap";

  private ContactRoute() {}

  /**
   * Creates the request handler and gives cluster bootstrap this node's contact point, without
   * which bootstrap does not start. Call this method once per actor system, and only if the
   * formation method is {@link DiscoveredNodes}.
   *
   * @param admin this node's contact point exactly as discovery returns it. Other nodes probe this
   *     address, and this node uses it to recognize itself
   */
  public static Function<HttpRequest, CompletionStage<HttpResponse>> open(
      ActorSystem<?> system, HostPort admin) {
    Uri self = Uri.create("http://" + admin);
    ManagementRouteProviderSettings readOnly =
        ManagementRouteProviderSettings.apply(self.asScala(), true);
    return RouteAdapter.asJava(ClusterBootstrap.get(system).routes(readOnly)).function(system);
  }
}
