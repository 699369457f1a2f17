package io.actormesh.spring;

import io.actormesh.runtime.node.MeshNodeBuilder;

/**
 * A bean that adds services, routes or other declarations to the application's node. The beans are
 * applied in their order, before the node starts.
 *
 * <pre>{@code
 * MeshNodeCustomizer greeter = node -> node.host(Greeter.CONTRACT, Greeter::create);
 * }</pre>
 */
@FunctionalInterface
public interface MeshNodeCustomizer {

  /** Configures the builder, without starting the node. */
  void customize(MeshNodeBuilder node);
}
