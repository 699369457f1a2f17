package io.actormesh.benchmarks.overload;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.streams.StreamingService;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The main class of a node of the overload benchmark. It prints {@code ready <HTTP port>} and exits
 * when its parent process exits. Arguments: {@code <name> <cluster port of the seed node>}.
 */
public final class OverloadNode {

  static final String INGRESS = "ingress";
  static final List<String> NAMES = List.of(INGRESS, "left", "right");

  /** The name of the caller that sends few requests. Each caller's name is also its API key. */
  static final String LIGHT_CALLER = "mouse";

  static final String HEAVY_CALLER = "elephant";

  private static final String CONFIG =
      """
      pekko.loglevel = WARNING
      actormesh {
        ingress {
          accept-priority = on
          auth.api-keys.keys {
            %s { sha256 = "%s" }
            %s { sha256 = "%s" }
          }
        }
        services {
          till.throttle.instance-in-flight = %d
          wide-till.throttle.instance-in-flight = %d
          plain-till.deadline = 1 s
          open-till.throttle {
            instance-in-flight = %d
            shadow = on
            queue = 1000000
            caller-in-flight = 1000000
          }
        }
      }
      """
          .formatted(
              LIGHT_CALLER,
              sha256(LIGHT_CALLER),
              HEAVY_CALLER,
              sha256(HEAVY_CALLER),
              FixedCapacityService.CONCURRENCY,
              2 * FixedCapacityService.CONCURRENCY,
              FixedCapacityService.CONCURRENCY);

  private OverloadNode() {}

  public static void main(String[] arguments) throws IOException {
    String name = arguments[0];
    boolean ingress = name.equals(INGRESS);
    String services = ingress ? "" : FixedCapacityService.NAMES + ",";
    MeshNode node =
        start(name, services + memoryService(name).name(), ingress ? "0" : "", arguments[1]);
    System.out.println("ready " + node.httpPort().orElse(0));
    while (System.in.read() >= 0) {}
    System.exit(0);
  }

  static MeshNode start(String name, String services, String httpPort, String seed) {
    MeshNodeBuilder node =
        MeshNode.builder()
            .config(ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.load()).resolve())
            .environment(
                Map.of(
                    "MESH_NODE",
                    name,
                    "MESH_SERVICES",
                    services,
                    "MESH_PORT",
                    "0",
                    "MESH_HTTP_PORT",
                    httpPort,
                    "MESH_ADMIN_PORT",
                    "0",
                    "MESH_SEEDS",
                    seed.isEmpty() ? "" : "127.0.0.1:" + seed))
            .host(FixedCapacityService.GUARDED, FixedCapacityService::create)
            .host(FixedCapacityService.WIDE, FixedCapacityService::wide)
            .host(FixedCapacityService.OPEN, FixedCapacityService::create)
            .host(FixedCapacityService.PLAIN, FixedCapacityService::create)
            .expose(FixedCapacityService.GUARDED)
            .expose(FixedCapacityService.WIDE)
            .expose(FixedCapacityService.OPEN)
            .expose(FixedCapacityService.PLAIN);
    NAMES.forEach(nodeName -> node.host(memoryService(nodeName), StreamingService::create));
    return node.start();
  }

  /** Returns the contract of the service that reports a node's memory usage. */
  static ServiceContract<StreamingService.Command> memoryService(String node) {
    return ServiceContract.of("weight-" + node, StreamingService.Command.class);
  }

  private static String sha256(String key) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(digest.digest(key.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
