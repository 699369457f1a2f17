package io.actormesh.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.membership.cluster.SplitBrain;
import io.actormesh.runtime.codec.LocalSerialization;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import java.util.concurrent.atomic.AtomicInteger;

/** The configuration of test nodes: free loopback ports and short cluster timeouts. */
final class TestNodeConfig {

  private static final AtomicInteger MESH_COUNTER = new AtomicInteger();

  /**
   * The test kit's default configuration. Its heartbeat intervals and timeouts suit a single JVM,
   * and are too short for a cluster that spans several machines.
   */
  private static final String DEFAULTS =
      """
      actormesh {
        profile = dev
        cluster {
          host = "127.0.0.1"
          port = 0
          bind-host = ""
          bind-port = ""
          secret = none
          secret-file = none
          profile = fast
          arbiter = none
          split-brain.stable-after = 1 s
          failure-detector { heartbeat-interval = 500 ms, acceptable-pause = 3 s }
        }
        discovery { method = self, seeds = [], seed-timeout = 1 s, lookup-interval = 1 s }
        link { port = 0, bind-port = "" }
        ingress.port = 0
        admin.port = 0
        state.replay-check = always
        drain { quiet-period = 100 ms, patience = 10 s }
      }
      pekko {
        # The test's JVM outlives many meshes.
        coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
        log-dead-letters = off
        # Nodes that are killed together never acknowledge each other's flush.
        remote.artery.advanced.shutdown-flush-timeout = 100 ms
      }
      """;

  private static final String FAULT_INJECTION =
      """
      pekko {
        # Lets a test partition the network.
        remote.artery.advanced.test-mode = on
        # Lets a test pause a node.
        actor.default-dispatcher.executor = "io.actormesh.testkit.PausableDispatcher"
        actor.internal-dispatcher.executor = "io.actormesh.testkit.PausableDispatcher"
      }
      actormesh.dispatchers.service.executor = "io.actormesh.testkit.PausableDispatcher"
      """;

  private TestNodeConfig() {}

  /**
   * Returns a cluster name that is unique to one mesh, so that test meshes cannot join each other.
   */
  static String newName() {
    return "mesh-test-" + ProcessHandle.current().pid() + "-" + MESH_COUNTER.incrementAndGet();
  }

  /**
   * Returns the JDBC URL of an in-memory database that lives as long as the JVM. All nodes of a
   * mesh share it, including nodes that start later.
   */
  private static String stateUrl(String name) {
    return "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
  }

  /** Adds the settings with which a test can pause a node and partition the network. */
  static Config withFaultInjection(Config config) {
    return ConfigFactory.parseString(FAULT_INJECTION)
        .withValue(
            PausableDispatcher.SERVICE_EXECUTOR,
            config.getValue(HostDispatchers.POOL + ".executor"))
        .withFallback(config);
  }

  /** Returns the complete configuration for the nodes of the mesh with the given name. */
  static Config of(String name, String overrides) {
    return ConfigFactory.parseString(overrides)
        .withFallback(ConfigFactory.parseString("actormesh.cluster.name = \"" + name + "\""))
        .withFallback(ConfigFactory.parseString("actormesh.state.url = \"" + stateUrl(name) + "\""))
        .withFallback(
            withFaultInjection(
                withKeepMajority(
                    ConfigFactory.parseString(DEFAULTS).withFallback(ConfigFactory.load()))))
        .withFallback(LocalSerialization.TEST_DEFAULT)
        .resolve();
  }

  /** Replaces any other strategy. Setting the default would make a node exit in a minority. */
  private static Config withKeepMajority(Config config) {
    String key = "actormesh.cluster.split-brain.strategy";
    return config.getString(key).equals(SplitBrain.KEEP_MAJORITY)
        ? config
        : config.withValue(key, ConfigValueFactory.fromAnyRef(SplitBrain.KEEP_MAJORITY));
  }
}
