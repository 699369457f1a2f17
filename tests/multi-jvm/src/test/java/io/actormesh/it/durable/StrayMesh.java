package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.PublicMesh;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/** Processes of {@link StrayNode} in network namespaces, with the production guide's settings. */
final class StrayMesh {

  /** The option with which new nodes never replace several silent nodes without an operator. */
  static final String NO_BOUND = "-Dactormesh.cluster.max-time-without-arbiter=unlimited";

  /** The option with which new nodes replace several silent nodes after 33 s instead of 123 s. */
  static final String SHORT_BOUND = "-Dactormesh.cluster.max-time-without-arbiter=30s";

  static final int LINK_PORT = 7356;
  static final int KEYS = 12;

  private static final String TOKEN = "a-token-that-only-this-test-knows";
  private static final Pattern TICK = Pattern.compile("TICK (\\S+) (-?\\d+)\\n");
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(1))
          .build();

  /** A process on the machine with the given number. */
  record Node(int machine, RunningProgram process) {

    String address() {
      return NodeNetwork.address(machine) + ":7355";
    }

    /** Returns the status and the body of a response, or an empty string if there is none. */
    String send(String method, int port, String path, String type, String body) {
      URI uri = URI.create("http://" + NodeNetwork.address(machine) + ":" + port + path);
      HttpRequest request =
          HttpRequest.newBuilder(uri)
              .header("Authorization", "Bearer " + TOKEN)
              .header("Content-Type", type)
              .method(method, HttpRequest.BodyPublishers.ofString(body))
              .timeout(Duration.ofSeconds(15))
              .build();
      return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
          .handle((reply, failure) -> reply == null ? "" : reply.statusCode() + " " + reply.body())
          .join();
    }

    String admin(String path) {
      return send("GET", 7626, path, "text/plain", "");
    }

    String declareLost(Node first, Node second) {
      String nodes = first.address() + "," + second.address();
      return send(
          "POST", 7626, "/mesh/v1/nodes/lost?confirm=true&nodes=" + nodes, "text/plain", "");
    }

    String add(int key) {
      return send("POST", 8080, "/counter/add", "application/json", "{\"id\":\"k" + key + "\"}");
    }

    void awaitPing() {
      patiently("a stateless reply")
          .until(() -> send("GET", 8080, "/ping", "text/plain", "").equals("200 pong"));
    }

    void awaitReadiness(int status, String... texts) {
      patiently("readiness of " + address())
          .failFast(() -> !process.isAlive())
          .untilAsserted(
              () ->
                  assertThat(admin("/health/ready"))
                      .startsWith(status + " ")
                      .satisfies(
                          body -> List.of(texts).forEach(text -> assertThat(body).contains(text))));
    }

    /** Waits until this node is ready, and has written to all keys in one pass. */
    void awaitWrites() {
      awaitReadiness(200);
      patiently("writes through " + address())
          .failFast(() -> !process.isAlive())
          .until(() -> IntStream.range(0, KEYS).allMatch(key -> add(key).startsWith("200 ")));
    }

    void awaitMetric(String pattern) {
      patiently(pattern)
          .until(() -> admin("/metrics").lines().anyMatch(line -> line.matches(pattern)));
    }

    void awaitVoter() {
      awaitMetric("mesh_cluster_arbiter_up.* 1.*");
    }

    void awaitMembers(int count) {
      awaitMetric("mesh_cluster_members.*\"reachable\".* " + count + "(\\.0)?");
    }

    void awaitFailedStart(String... texts) {
      patiently("the exit of " + address()).until(() -> !process.isAlive());
      assertThat(process.awaitExit().exitCode()).isNotZero();
      assertThat(process.output()).contains(texts).doesNotContain("TICK", "is ready");
    }

    boolean hasRunSingleton() {
      return process.output().contains("TICK");
    }

    void awaitTicks(int count) {
      long before = TICK.matcher(process.output()).results().count();
      patiently("the singleton on " + address())
          .until(() -> TICK.matcher(process.output()).results().count() >= before + count);
    }

    void stop() {
      process.signal("TERM");
      patiently("the exit of " + address()).until(() -> !process.isAlive());
    }
  }

  final NodeNetwork network;

  private final Path folder;
  private final List<Node> nodes = new ArrayList<>();

  StrayMesh(Path folder, int machines) {
    this.folder = folder;
    network = new NodeNetwork(machines);
  }

  /** Makes a server reachable for the nodes, and returns their URL of one of its databases. */
  static String publish(PostgresServer server, String database) throws IOException {
    server.listenAlsoAt(NodeNetwork.bridgeAddress());
    return server.url(database).replace("127.0.0.1", NodeNetwork.bridgeAddress());
  }

  static ConditionFactory patiently(String alias) {
    return await(alias).atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofMillis(300));
  }

  /**
   * Starts a process in the directory of its machine.
   *
   * @param options variables such as {@code MESH_PROFILE=dev}, and options for the JVM
   */
  Node start(int machine, String url, String... options) throws IOException {
    return start(machine, machine, url, options);
  }

  /** Starts a process at the address of one machine, with the name and directory of another. */
  Node start(int machine, int home, String url, String... options) throws IOException {
    Map<String, String> variables = new HashMap<>();
    variables.putAll(
        Map.of(
            "MESH_NODE", "n" + home,
            "MESH_PROFILE", "prod",
            "MESH_HOST", NodeNetwork.address(machine),
            "MESH_PORT", "7355",
            "MESH_LINK_PORT", Integer.toString(LINK_PORT),
            "MESH_HTTP_PORT", "8080",
            "MESH_ADMIN_PORT", "7626",
            "MESH_ARBITER", "postgresql",
            "MESH_STATE_URL", url,
            "MESH_STATE_USER", "shop"));
    variables.put("MESH_ADMIN_TOKEN", TOKEN);
    variables.put("MESH_SECRET", PublicMesh.SECRET);
    Program program =
        Namespaces.java()
            // The previous release has its own class path, which lacks this resource.
            .arguments("-Dconfig.url=" + StrayMesh.class.getResource("/public.conf"))
            .arguments(
                "-Dactormesh.warm-up=0s", "-Dactormesh.services.default.access.default=allow")
            .arguments("-Dactormesh.admin.tls=off", "-Dactormesh.state.create-tables=on")
            .arguments("-Dactormesh.keyed.partitions=8", "-Dactormesh.drain.quiet-period=100ms");
    for (String option : options) {
      if (option.startsWith("MESH_")) {
        variables.put(
            option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
      } else {
        program = program.arguments(option);
      }
    }
    program = program.arguments(StrayNode.class.getName()).withoutEnv("MESH_");
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      program = program.env(variable.getKey(), variable.getValue());
    }
    Node node =
        new Node(
            machine,
            program
                .prefix(NodeNetwork.inNamespace(machine))
                .in(Files.createDirectories(folder.resolve("machine" + home)))
                .log(folder.resolve("process" + nodes.size() + "-n" + machine + ".log"))
                .start());
    nodes.add(node);
    return node;
  }

  void isolate(int machine, int... others) {
    for (int other : others) {
      network.cut(machine, other);
      network.cut(other, machine);
    }
  }

  /** Verifies that nodes stay unready and start no singleton. */
  static void assertNoTakeover(List<Node> outsiders, Duration duration) {
    Runnable unready =
        () -> {
          for (Node node : outsiders) {
            assertThat(node.admin("/health/ready")).startsWith("503 ");
            assertThat(node.hasRunSingleton()).isFalse();
          }
        };
    patiently("unready nodes").failFast(unready::run).during(duration).until(() -> true);
  }

  /** Returns the {@link System#nanoTime} of the ticks of each singleton, in the order of starts. */
  List<LongSummaryStatistics> singletons() {
    return nodes.stream()
        .flatMap(node -> TICK.matcher(node.process().output()).results())
        .collect(
            Collectors.groupingBy(
                tick -> tick.group(1),
                Collectors.summarizingLong(tick -> Long.parseLong(tick.group(2)))))
        .values()
        .stream()
        .sorted(Comparator.comparingLong(LongSummaryStatistics::getMin))
        .toList();
  }

  /** Verifies that no two singletons have run at the same time. */
  void assertOneSingleton() {
    List<LongSummaryStatistics> runs = singletons();
    assertThat(runs).isNotEmpty();
    for (int i = 1; i < runs.size(); i++) {
      assertThat(runs.get(i).getMin())
          .as("the start of singleton %d", i)
          .isGreaterThan(runs.get(i - 1).getMax());
    }
  }

  /** Prints when the previous singleton stopped after a cut, and the gap until the current one. */
  void reportStop(String procedure, long cutNanos) {
    List<LongSummaryStatistics> runs = singletons();
    long stop = runs.get(runs.size() - 2).getMax();
    report(procedure + ", from the cut to the singleton's stop", stop - cutNanos);
    reportGap(procedure);
  }

  void reportGap(String procedure) {
    List<LongSummaryStatistics> runs = singletons();
    report(
        procedure + ", without a singleton",
        runs.get(runs.size() - 1).getMin() - runs.get(runs.size() - 2).getMax());
  }

  static void report(String interval, long nanos) {
    System.out.printf(Locale.ROOT, "RESULT %s: %.1f s%n", interval, nanos / 1e9);
  }
}
