package io.actormesh.benchmarks.calls;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** The configurations of Actormesh and plain Pekko. */
public final class BenchConfig {

  private BenchConfig() {}

  /** Returns the configuration of an Actormesh node with default settings. */
  public static Config mesh() {
    return ConfigFactory.parseString("pekko.loglevel = WARNING")
        .withFallback(ConfigFactory.load())
        .resolve();
  }

  /**
   * Returns the configuration of a node in a plain Pekko cluster. It has one Artery lane in each
   * direction, which Pekko's manual recommends for the lowest latency.
   *
   * @param seed the port of the seed node, or 0 for none
   */
  public static Config pekko(int port, int seed) {
    return ConfigFactory.parseString(
            """
            pekko {
              loglevel = WARNING
              actor.provider = cluster
              actor.serialization-bindings { "io.actormesh.benchmarks.calls.Echo$Wire" = jackson-cbor }
              remote.artery.canonical { hostname = "127.0.0.1", port = %d }
              remote.artery.advanced { inbound-lanes = 1, outbound-lanes = 1 }
              cluster.seed-nodes = [%s]
              cluster.downing-provider-class =
                "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
            }
            """
                .formatted(port, seed == 0 ? "" : "\"pekko://raw@127.0.0.1:" + seed + "\""))
        .withFallback(ConfigFactory.load())
        .resolve();
  }
}
