package io.actormesh.runtime.node;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Route;

/** The {@link RouteContext} of a node. */
final class NodeRouteContext implements RouteContext {

  private final NodeParts node;
  private final Map<ServiceContract<?>, ServiceClient<?>> clients = new ConcurrentHashMap<>();

  private NodeRouteContext(NodeParts node) {
    this.node = node;
  }

  /** Creates the application's Pekko HTTP routes. */
  static List<Route> createRoutes(NodeParts node) {
    RouteContext context = new NodeRouteContext(node);
    List<Route> routes = new ArrayList<>();
    for (HttpRoutes factory : node.plan().httpRoutes()) {
      Route route = factory.create(context);
      if (route == null) {
        throw new IllegalArgumentException(
            "The function passed to MeshNodeBuilder.routes returned null (expected: a Route)");
      }
      routes.add(route);
    }
    return routes;
  }

  @Override
  public ActorSystem<?> system() {
    return node.system();
  }

  @Override
  @SuppressWarnings(
      "unchecked") // Each client is cached under the contract that it was created for.
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    // The client always identifies itself as the ingress, so that a call that has lost the
    // request's
    // context does not get the permissions of the node.
    return (ServiceClient<C>)
        clients.computeIfAbsent(
            contract, ignored -> node.clients().client(contract, MeshCaller.ingress(node.name())));
  }

  @Override
  public ExternalClient external(String service) {
    return node.externals().client(service);
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return node.views().client(view);
  }

  @Override
  public Entities entities(String service) {
    return node.entities(service);
  }
}
