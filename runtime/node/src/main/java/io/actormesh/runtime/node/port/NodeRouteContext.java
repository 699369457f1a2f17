package io.actormesh.runtime.node.port;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.ingress.application.ApplicationExchange;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.node.HttpRoutes;
import io.actormesh.runtime.node.RouteContext;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Flow;

/** The {@link RouteContext} of a node. */
final class NodeRouteContext implements RouteContext {

  private final NodeParts node;

  /**
   * The clients always identify themselves as the ingress, so that a call that has lost the
   * request's context does not get the permissions of the node.
   */
  private final ServiceClients clients;

  private NodeRouteContext(NodeParts node) {
    this.node = node;
    this.clients = node.clientsOf(MeshCaller.ingress(node.name()));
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
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return clients.client(contract);
  }

  @Override
  public ExternalClient external(String service) {
    return clients.external(service);
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return clients.forRequest(request);
  }

  @Override
  public Route withRequest(Function<MeshRequest, Route> inner) {
    return Directives.attribute(ApplicationExchange.REQUEST, inner);
  }

  @Override
  public InstantSource clock() {
    return clients.clock();
  }

  @Override
  public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    return clients.throttle(name, rate, cost);
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return clients.view(view);
  }

  @Override
  public Entities entities(String service) {
    return clients.entities(service);
  }

  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return clients.lane(consumer, lane);
  }
}
