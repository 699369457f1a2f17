package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts crashed nodes at different loopback addresses with their previous data directories. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class RestartAtNewAddressTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;

  private final int port = UnusedPorts.next();
  private final List<MeshNode> running = new CopyOnWriteArrayList<>();
  private final ExecutorService executor = Executors.newCachedThreadPool();

  @BeforeEach
  void assumeMultipleLoopbackAddresses() {
    Prerequisites.requireLoopbackRange();
  }

  @AfterEach
  void stop() {
    executor.shutdownNow();
    crashAll();
  }

  @ParameterizedTest(name = "named: {0}")
  @ValueSource(booleans = {true, false})
  void singleNodeRestoresItsCluster(boolean named) throws Exception {
    List<MeshNode> first = startAll(1, 1, named);
    setPolicy(first.get(0));
    String id = awaitClusterId(1, 1);

    crashAndRestore(11, 1, named, id);

    // An older file has neither the cluster ID nor the node's own address.
    crashAll();
    Path file = membersFile(0).orElseThrow();
    ObjectNode content = (ObjectNode) JSON.readTree(file.toFile());
    JSON.writeValue(file.toFile(), content.retain("format", "changedAt", "members"));
    assertThat(members(startAll(21, 1, named).get(0))).isEqualTo(1);
  }

  @ParameterizedTest(name = "named: {0}")
  @ValueSource(booleans = {true, false})
  void oneNodeRejoinsAndTwoOfThreeRestoreTheCluster(boolean named) throws Exception {
    List<MeshNode> first = startAll(1, 3, named);
    setPolicy(first.get(0));
    String id = awaitClusterId(3, 3);

    crash(List.of(first.get(0)));
    MeshNode rejoined = start(0, 11, named, List.of(11)).get(60, SECONDS);
    await().atMost(TIMEOUT).until(() -> members(rejoined) == 3);
    assertThat(awaitClusterId(3, 3)).isEqualTo(id);

    crashAndRestore(21, 2, named, id);

    var unused = start(2, 23, named, List.of(21, 22, 23)).get(60, SECONDS);
    assertThat(awaitClusterId(3, 3)).isEqualTo(id);
    assertOtherClusterAtStoredAddressIsIgnored(named, id);
  }

  @Tag("soak")
  @ParameterizedTest(name = "named: {0}")
  @ValueSource(booleans = {true, false})
  void allNodesRestoreClusterWithSameIdAndPolicies(boolean named) throws Exception {
    setPolicy(startAll(1, 3, named).get(0));

    crashAndRestore(11, 3, named, awaitClusterId(3, 3));
  }

  private static void setPolicy(MeshNode node) throws IOException {
    assertThat(Http.put(admin(node, "policies/probe"), "deadline = 7 s").status()).isEqualTo(200);
  }

  /** Crashes all nodes, and asserts that the returning ones keep the cluster ID and the policy. */
  private void crashAndRestore(int firstHost, int returning, boolean named, String id)
      throws IOException {
    crashAll();

    List<MeshNode> restored = startAll(firstHost, returning, named);

    assertThat(awaitClusterId(returning, returning)).isEqualTo(id);
    for (MeshNode node : restored) {
      assertThat(Http.get(admin(node, "policies"))).contains("7 s");
    }
  }

  /** Crashes the nodes on the hosts 21 to 23, and lets another cluster take the last address. */
  private void assertOtherClusterAtStoredAddressIsIgnored(boolean named, String id)
      throws Exception {
    crashAll();
    MeshNode foreignNode = start(3, 23, named, List.of(23)).get(60, SECONDS);
    await().atMost(TIMEOUT).until(() -> !clusterId(3, 1).isEmpty());

    List<MeshNode> restored = startAll(21, 2, named);

    await().atMost(TIMEOUT).until(() -> members(restored.get(0)) == 2);
    assertThat(members(foreignNode)).isEqualTo(1);
    assertThat(awaitClusterId(2, 2)).isEqualTo(id).isNotEqualTo(clusterId(3, 1));
  }

  @Test
  void ambiguousDataDirectoriesAreReported() throws Exception {
    Files.createDirectories(folder.resolve("0/127.0.0.21-" + port));
    Files.createDirectories(folder.resolve("0/127.0.0.22-" + port));

    MeshNode node = startAll(1, 1, false).get(0);

    assertThat(Http.get(admin(node, "check")))
        .contains("127.0.0.21-" + port, "127.0.0.22-" + port, "Set MESH_NODE");
  }

  /** Starts {@code count} nodes at consecutive addresses, which also serve as their seed list. */
  private List<MeshNode> startAll(int firstHost, int count, boolean named) {
    List<Integer> hosts = IntStream.range(firstHost, firstHost + count).boxed().toList();
    return IntStream.range(0, count)
        .mapToObj(index -> start(index, hosts.get(index), named, hosts))
        .toList()
        .stream()
        .map(start -> start.orTimeout(60, SECONDS).join())
        .toList();
  }

  private CompletableFuture<MeshNode> start(
      int index, int host, boolean named, List<Integer> seeds) {
    String name = named ? "node-" + index : "";
    String address = "127.0.0." + host;
    // Name the data directory as the prod profile does. That profile cannot be used here, because
    // it rejects loopback addresses.
    Path directory = folder.resolve(index + "/" + (named ? name : address + "-" + port));
    String seedList =
        seeds.stream().map(seed -> "127.0.0." + seed + ":" + port).collect(Collectors.joining(","));
    Config config =
        ConfigFactory.parseString(
                """
                actormesh { ingress.port = "", admin { port = 0, bind-host = 127.0.0.1 } }
                pekko.cluster.jmx.enabled = off
                pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
                """)
            .withFallback(ConfigFactory.parseResources("it.conf"));
    Map<String, String> environment =
        Map.of(
            "MESH_NODE", name,
            "MESH_HOST", address,
            "MESH_PORT", String.valueOf(port),
            "MESH_SEEDS", seedList,
            "MESH_POLICIES_DIR", directory.toString());
    return CompletableFuture.supplyAsync(
        () -> {
          MeshNode node = ProbeNode.builder(name).config(config).environment(environment).start();
          running.add(node);
          if (executor.isShutdown()) {
            // The test has timed out, and the node would slow down the later tests of this JVM.
            var unused = node.kill();
          }
          return node;
        },
        executor);
  }

  private void crashAll() {
    crash(List.copyOf(running));
  }

  private void crash(List<MeshNode> nodes) {
    nodes.stream()
        .map(node -> node.kill().toCompletableFuture())
        .toList()
        .forEach(killed -> killed.orTimeout(30, SECONDS).join());
    running.removeAll(nodes);
  }

  /**
   * Waits until the first {@code nodes} nodes have stored the same cluster ID and the given number
   * of named members, and returns the ID. No member may be pending, because it would have no vote
   * after the crash.
   */
  private String awaitClusterId(int nodes, int members) {
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              Set<String> ids = new HashSet<>();
              for (int index = 0; index < nodes; index++) {
                ids.add(clusterId(index, members));
              }
              return ids.size() == 1 ? ids.iterator().next() : "";
            },
            id -> !id.isEmpty());
  }

  private String clusterId(int index, int members) throws IOException {
    Optional<Path> file = membersFile(index);
    JsonNode content =
        file.isEmpty() ? JSON.createObjectNode() : JSON.readTree(file.get().toFile());
    boolean complete =
        content.path("members").size() == members
            && content.path("pending").isEmpty()
            && content.path("members").valueStream().noneMatch(name -> name.asText().isEmpty());
    return complete ? content.path("clusterId").asText() : "";
  }

  private Optional<Path> membersFile(int index) throws IOException {
    Path parent = Files.createDirectories(folder.resolve(String.valueOf(index)));
    try (Stream<Path> directories = Files.list(parent)) {
      return directories.map(each -> each.resolve("members.json")).filter(Files::exists).findAny();
    }
  }

  private static int members(MeshNode node) throws IOException {
    return Http.json(admin(node, "nodes")).path("nodes").size();
  }

  private static URI admin(MeshNode node, String path) {
    return URI.create("http://127.0.0.1:" + node.adminPort() + "/mesh/v1/" + path);
  }
}
