package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.tracing.Tracing;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/** The operations on a node that a container such as Spring needs in addition to the API. */
public final class ManagedNode {

  private final NodeAssembly node;

  ManagedNode(NodeAssembly node) {
    this.node = node;
  }

  public NodeSettings settings() {
    return node.parts().settings();
  }

  /** Returns whether the node keeps state in an embedded database. */
  public boolean usesEmbeddedStore() {
    return node.parts().plan().state().isNodeLocal(settings());
  }

  /** Returns a description of each service or group of routes that the ingress serves. */
  public List<String> exposedRoutes() {
    NodePlan plan = node.parts().plan();
    List<String> routes = new ArrayList<>();
    if (settings().ingress().port().isPresent()) {
      for (ExposedService<?> service : plan.exposed()) {
        routes.add("the service " + service.contract().name());
      }
      settings().ingress().proxy().forEach(route -> routes.add("the proxy route " + route.label()));
      plan.http().handlerLabels().forEach(label -> routes.add("the handler " + label));
      if (!plan.httpRoutes().isEmpty()) {
        routes.add("the Pekko HTTP routes");
      }
    }
    return routes;
  }

  /** Applies {@code tracing.clients-decide} to the trace context that an HTTP client has sent. */
  public TraceContext applyClientSampling(TraceContext trace) {
    Tracing tracing = node.parts().telemetry().tracing();
    return tracing == null ? trace : tracing.applyClientSampling(trace);
  }

  /** Returns a new request ID, in the format of the ingress. */
  public String newRequestId() {
    return HexFormat.of().toHexDigits(node.parts().random().nextLong());
  }

  /**
   * Fails the readiness probe and makes the other nodes stop calling this one. The node serves all
   * calls until it is closed.
   */
  public void announceDrain() {
    node.lifecycle().announceDrain();
  }

  /** Returns whether the application itself has closed or killed the node. */
  public boolean wasStoppedByApplication() {
    return node.lifecycle().wasStoppedByApplication();
  }

  /**
   * Applies the proxy routes, the ingress's access rules and the static endpoints of another
   * configuration. Must not be called concurrently.
   *
   * @param source returns a builder with the same declarations; its exception fails the reload
   * @return whether the configuration was applied. Otherwise, the node reports the reason
   */
  public boolean reload(Supplier<MeshNodeBuilder> source) {
    return new RouteReload(node.parts()).run(() -> NodeBuilder.of(source.get()).plan());
  }
}
