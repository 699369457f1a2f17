package ${package};

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;

public final class Application {
  private Application() {}

  public static void main(String[] args) {
    node(MeshNode.builder()).start();
  }

  /** Configures the services that a node hosts and their HTTP routes. */
  static MeshNodeBuilder node(MeshNodeBuilder node) {
    return node.host(Greeter.CONTRACT, Greeter::create)
        .expose(Greeter.CONTRACT, http -> http.get("/greet/{name}", Greeter.Greet.class));
  }
}
