package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.TcpRelay;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests large replies from a cluster with a round-trip time of 150 ms. */
@Tag("full")
class DistantClusterTest {

  public sealed interface Command {}

  public record Fetch(ActorRef<String> replyTo) implements Command {}

  public record Download(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("files", Command.class);

  private static final String CONFIG =
      """
      actormesh.ingress.tls { certificate-file = "%1$s/a.pem", key-file = "%1$s/a.key" }
      actormesh.remote-clusters.other { authority-file = "%1$s/ca.pem", certificate-file = "%1$s/a.pem", key-file = "%1$s/a.key", %2$s }
      actormesh.services.files.deadline = 30 s
      """;

  @Test
  void largeReplyAndStreamArriveCompletely(@TempDir Path folder) throws Exception {
    OpenSsl files = OpenSsl.in(folder);
    files.authority("ca");
    files.signed("ca", "a", "/CN=a", "subjectAltName=IP:127.0.0.1");
    try (MeshCluster west =
            MeshCluster.builder()
                .nodes(1)
                .config(CONFIG.formatted(folder, "client-name = a, exports = [files]"))
                .each((node, index) -> node.host(CONTRACT, DistantClusterTest::files))
                .start();
        TcpRelay network =
            new TcpRelay(west.node(0).httpPort().orElseThrow(), Duration.ofMillis(150));
        MeshCluster east =
            MeshCluster.builder()
                .nodes(1)
                .config(
                    CONFIG.formatted(folder, "addresses = [\"127.0.0.1:" + network.port() + "\"]")
                        + "actormesh.services.files.failover.clusters = [other]")
                .start()) {
      ServiceClient<Command> client = east.client(CONTRACT);
      IntSupplier fetch = () -> client.ask(Fetch::new).join().length();
      await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> fetch.getAsInt() > 0);

      transfer(9, 900_000, fetch);
      transfer(
          1,
          5_000_000,
          () ->
              client
                  .ask(Download::new)
                  .thenCompose(
                      parts ->
                          parts.map(String::length).runReduce(Integer::sum, east.node(0).system()))
                  .join());
    }
  }

  private static void transfer(int times, int bytes, IntSupplier call) {
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      long start = System.nanoTime();
      assertThat(call.getAsInt()).isEqualTo(bytes);
      millis.add((System.nanoTime() - start) / 1_000_000);
    }
    System.out.println(
        "RESULT "
            + bytes
            + " bytes from a distant cluster, ms: "
            + millis.stream().sorted().toList());
  }

  private static Behavior<Command> files() {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Fetch fetch) {
            fetch.replyTo().tell("x".repeat(900_000));
          } else if (command instanceof Download download) {
            download.replyTo().tell(Source.repeat("x".repeat(10_000)).take(500));
          }
          return Behaviors.same();
        });
  }
}
