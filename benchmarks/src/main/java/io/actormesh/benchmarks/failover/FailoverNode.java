package io.actormesh.benchmarks.failover;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The nodes of the failover benchmark. Its main method starts a node that hosts the service. */
public final class FailoverNode {

  /** The protocol of a service that replies with the name of its cluster. */
  public sealed interface Command {}

  /** A request that is not idempotent, so it is not repeated after it may have started. */
  public record Locate(ActorRef<String> replyTo) implements Command {}

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("locator", Command.class);

  private static final String WEST =
      """
      ingress.tls { certificate-file = "FOLDER/west.pem", key-file = "FOLDER/west.key" }
      remote-clusters.east { exports = [locator], client-name = east, authority-file = "FOLDER/east.pem" }
      """;

  private static final String EAST =
      """
      remote-clusters.west {
        addresses = ["127.0.0.1:PORT"], authority-file = "FOLDER/west.pem"
        certificate-file = "FOLDER/east.pem", key-file = "FOLDER/east.key"
      }
      services.locator.failover.clusters = [west]
      """;

  private FailoverNode() {}

  /** Takes the cluster name, certificate folder, ingress port of west, own port and seed port. */
  public static void main(String[] arguments) throws IOException {
    String cluster = arguments[0];
    MeshNode node =
        builder(cluster, arguments[1], arguments[2], arguments[3], arguments[4])
            .host(
                CONTRACT,
                () ->
                    Behaviors.receiveMessage(
                        command -> {
                          ((Locate) command).replyTo().tell(cluster);
                          return Behaviors.same();
                        }))
            .start();
    Backend.awaitParent();
    var unused = node.kill();
  }

  /** Returns a node with the default failure detection and health check settings. */
  static MeshNodeBuilder builder(
      String cluster, String folder, String westPort, String port, String seed) {
    boolean west = cluster.equals("west");
    String settings =
        "cluster.name = "
            + cluster
            + "\npolicies.directory = \""
            + folder
            + "/policies-"
            + port
            + "\"\n"
            + (west ? WEST : EAST).replace("PORT", westPort).replace("FOLDER", folder);
    return MeshNode.builder()
        .config(
            ConfigFactory.parseString(settings)
                .atKey("actormesh")
                .withFallback(ConfigFactory.load()))
        .environment(
            Map.of(
                "MESH_PORT",
                port,
                "MESH_HTTP_PORT",
                west ? westPort : "",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SEEDS",
                "127.0.0.1:" + seed));
  }
}
