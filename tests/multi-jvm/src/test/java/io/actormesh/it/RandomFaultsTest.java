package io.actormesh.it;

import io.actormesh.it.Fault.Kind;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Randomly partitions, kills and delays five JVMs while they serve requests for a singleton
 * service. A failure reports its seed, which {@code -Dfaults.seed=…} reproduces. The faults are
 * injected with the public testkit; {@link RealNetworkTest} uses network namespaces instead.
 */
@Tag("extended")
@JvmMeshTest(value = LedgerNode.class, seeds = 5)
@StartsJvms
class RandomFaultsTest {

  private static final int FAULTS = Integer.getInteger("faults", 8);
  private static final long SEED = Long.getLong("faults.seed", System.nanoTime() % 1_000_000);

  @TempDir Path dataDirectory;

  @Test
  void acknowledgedCallsRunOnceWhenSingletonHostIsSlowAndLosesItsConnections(JvmMesh mesh)
      throws Exception {
    // The first seed node is the oldest member, so it runs the singleton.
    List<Fault> faults =
        List.of(
            new Fault(Kind.SLOW, 0, 1, Duration.ofSeconds(2)),
            new Fault(Kind.CONNECTIONS_LOST, 0, 1, Duration.ofSeconds(1)));
    FaultRun.run(new TestkitMesh(mesh, dataDirectory, 3), faults, "fixed faults");
  }

  @Tag("soak")
  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void acknowledgedCallsRunOnceAndSingletonNeverRunsConcurrently(JvmMesh mesh) throws Exception {
    TestkitMesh nodes = new TestkitMesh(mesh, dataDirectory, 5);
    var kinds = EnumSet.complementOf(EnumSet.of(Kind.ONE_WAY, Kind.REJECTED));
    FaultRun.run(nodes, Fault.random(SEED, FAULTS, nodes.size(), kinds), "seed " + SEED);
  }

  /** A mesh whose faults are injected with the testkit. */
  private static final class TestkitMesh implements FaultyMesh {

    private final JvmMesh mesh;
    private final Path dataDirectory;
    private final List<JvmNode> nodes;

    TestkitMesh(JvmMesh mesh, Path dataDirectory, int size) {
      this.mesh = mesh;
      this.dataDirectory = dataDirectory;
      nodes =
          new CopyOnWriteArrayList<>(
              mesh.start(IntStream.range(0, size).mapToObj(this::node).toList()));
    }

    private JvmNodeBuilder node(int number) {
      String address = mesh.seeds().split(",", -1)[number];
      return mesh.node("node-" + number)
          .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
          .env("MESH_POLICIES_DIR", dataDirectory.resolve("node-" + number).toString())
          .jvm("-Dactormesh.cluster.profile=fast", "-Dactormesh.discovery.seed-timeout=1s");
    }

    @Override
    public int size() {
      return nodes.size();
    }

    @Override
    public void apply(Fault fault) {
      JvmNode node = nodes.get(fault.node());
      JvmNode other = nodes.get(fault.other());
      switch (fault.kind()) {
        case ISOLATED -> mesh.network().isolate(node);
        case PAIR_ISOLATED -> {
          List<JvmNode> rest = new ArrayList<>(nodes);
          rest.removeAll(List.of(node, other));
          mesh.network().partition(List.of(node, other), rest);
        }
        case PAIR_DISCONNECTED -> mesh.network().partition(List.of(node), List.of(other));
        case KILLED -> node.kill9();
        case CONNECTIONS_LOST ->
            nodes.stream()
                .filter(peer -> peer != node)
                .forEach(peer -> mesh.network().drop(node, peer));
        case SLOW -> mesh.network().delay(node, other, Duration.ofMillis(700));
        case ONE_WAY, REJECTED ->
            throw new IllegalArgumentException("The testkit does not support " + fault);
      }
    }

    @Override
    public void heal() {
      mesh.network().heal();
    }

    @Override
    public void supervise() {
      for (int i = 0; i < nodes.size(); i++) {
        if (!nodes.get(i).alive()) {
          nodes.set(i, node(i).launch());
        }
      }
    }

    @Override
    public URI http(int node, String path) {
      return nodes.get(node).uri(path);
    }

    @Override
    public URI admin(int node, String path) {
      return nodes.get(node).adminUri(path);
    }

    @Override
    public List<String> logs() {
      return mesh.nodes().stream().map(JvmNode::log).toList();
    }
  }
}
