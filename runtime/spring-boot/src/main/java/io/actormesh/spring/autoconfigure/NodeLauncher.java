package io.actormesh.spring.autoconfigure;

import com.typesafe.config.Config;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.function.Consumer;

/**
 * The last step before a node starts. Spring's test framework replaces the default with a bean that
 * isolates the node.
 */
public interface NodeLauncher {

  /** Changes the application's configuration, before its data source is resolved. */
  default Config adjust(Config config) {
    return config;
  }

  /**
   * Passes the complete configuration to the builder.
   *
   * @param declarations applies the application's customizers to another builder
   */
  default void configure(
      MeshNodeBuilder node, Config config, Consumer<MeshNodeBuilder> declarations) {
    node.config(config);
  }
}
