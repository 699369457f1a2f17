package io.actormesh.durable.databases;

import static io.actormesh.durable.databases.ArbiterNode.patiently;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.Sql;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * Successive nodes of one mesh in this JVM, which host diaries and a singleton. Their only
 * discovery method is the arbiter, and each has a directory as in production. This class is not
 * thread-safe.
 */
final class ArbiterNodes implements AutoCloseable {

  record Sweep() {}

  private static final String SETTINGS =
      """
      actormesh {
        cluster { arbiter = postgresql, port = %d }
        node.name = n%<d
        policies.directory = "%s"
        keyed.partitions = 8
        drain.quiet-period = 100 ms
        services.diary.deadline = 30 s
        %s
      }
      """;

  private final Path folder;
  private final List<ArbiterNode> nodes = new ArrayList<>();
  private final List<Closeable> sockets = new ArrayList<>();
  private final AtomicInteger singletons = new AtomicInteger();
  private final AtomicInteger maxSingletons = new AtomicInteger();

  ArbiterNodes(Path folder) {
    this.folder = folder;
  }

  /**
   * Starts a node with a new address and an empty directory, without waiting for it.
   *
   * @param settings HOCON, relative to {@code actormesh}
   */
  ArbiterNode start(String url, String settings) {
    return start(UnusedPorts.next(), url, settings);
  }

  /** Drains a node, and starts another with its address and directory. */
  ArbiterNode restart(ArbiterNode former, String url, String settings) {
    former.drain();
    return start(former.port(), url, settings);
  }

  private ArbiterNode start(int port, String url, String settings) {
    String text =
        Sql.settings(url) + SETTINGS.formatted(port, folder.resolve("n" + port), settings);
    AtomicBoolean ranSingleton = new AtomicBoolean();
    CompletionStage<MeshNode> started =
        MeshNode.builder()
            .config(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .host(
                Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
            .host(
                ServiceContract.of("sweeper", Sweep.class),
                Placement.single(),
                () -> Behaviors.setup(context -> sweeper(ranSingleton)))
            .startAsync();
    ArbiterNode node = new ArbiterNode(port, started.toCompletableFuture(), ranSingleton);
    nodes.add(node);
    return node;
  }

  private Behavior<Sweep> sweeper(AtomicBoolean ranSingleton) {
    ranSingleton.set(true);
    maxSingletons.accumulateAndGet(singletons.incrementAndGet(), Math::max);
    return Behaviors.receive(Sweep.class)
        .onSignal(
            PostStop.class,
            signal -> {
              singletons.decrementAndGet();
              return Behaviors.same();
            })
        .build();
  }

  /** Waits until nodes form one mesh that accepts writes and runs the singleton. */
  void awaitMesh(List<ArbiterNode> members) {
    members.forEach(ArbiterNode::awaitWrites);
    for (ArbiterNode node : members) {
      patiently("the members of " + node.address()).until(() -> node.members() == members.size());
      node.awaitVoter();
    }
    patiently("the singleton").until(() -> singletons.get() > 0);
  }

  /**
   * Drains nodes concurrently, and makes their addresses silent. A refused connection would be
   * evidence that a node has stopped.
   */
  void drainAndSilence(List<ArbiterNode> members) throws IOException {
    for (ArbiterNode node : members) {
      var unused = node.running().drain();
    }
    for (ArbiterNode node : members) {
      node.drain();
      silence(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()));
    }
  }

  /** Fills the backlog of a server that accepts nothing, so that further connections time out. */
  private void silence(InetSocketAddress address) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open();
    sockets.add(server);
    server.bind(address, 1);
    for (int i = 0; i < 2; i++) {
      SocketChannel client = SocketChannel.open();
      sockets.add(client);
      client.configureBlocking(false);
      client.connect(address);
    }
  }

  /** Kills all nodes, and verifies that no two singletons have run at the same time. */
  @Override
  public void close() throws IOException {
    nodes.stream()
        .map(node -> node.started().thenCompose(MeshNode::kill).handle((done, failure) -> true))
        .toList()
        .forEach(killed -> get(killed));
    for (Closeable socket : sockets) {
      socket.close();
    }
    assertThat(maxSingletons).as("concurrent singletons").hasValue(1);
  }
}
