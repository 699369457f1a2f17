package io.actormesh.consumers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the same guarantees for every way to start a node, with separate processes and real
 * signals. Each application joins two plain nodes, which share a PostgreSQL database with it.
 */
@Tag("extended")
@StartsJvms
@SuppressWarnings("NullAway.Init") // JUnit calls startMesh first.
class LauncherSuiteTest {

  /** The number of counters, which is large enough that every node holds some of them. */
  private static final int COUNTERS = 12;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String SETTINGS =
      """
      actormesh {
        warm-up = 0 s
        admin.bind-host = 127.0.0.1
        cluster.encrypted-network = on
        policies.directory = ""
        ingress.auth.api-keys.keys { bob.environment = BOB_KEY, mallory.environment = MALLORY_KEY }
        ingress.access.rules = [{ allow = [anyone], routes = ["*"] }]
        services.default.access.default = allow
        services.shared.access.rules = [{ deny = ["identity:mallory"] }]
      }
      """;

  private static final Map<Launcher, List<String>> BUILT = new EnumMap<>(Launcher.class);
  private static final List<ProbeNode> PEERS = new ArrayList<>();

  @TempDir static Path folder;
  private static PostgresDatabase database;
  private static int count;

  @BeforeAll
  static void startMesh() throws Exception {
    database = PostgresDatabase.create();
    Files.writeString(folder.resolve("suite.conf"), SETTINGS + database.settings());
    // The prod profile rejects a loopback address, but not a name that resolves to one.
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost node.test\n");
    for (int i = 0; i < 2; i++) {
      PEERS.add(
          launch(Launcher.PLAIN_MAIN, Map.of("MESH_SERVICES", "counter,shared")).awaitReady());
    }
  }

  @AfterAll
  static void stopMesh() {
    PEERS.forEach(ProbeNode::close);
    if (database != null) {
      database.close();
    }
  }

  @AfterEach
  void awaitThePeersAlone() {
    await().atMost(TIMEOUT).until(() -> members() == PEERS.size());
    assertThat(PEERS).allMatch(ProbeNode::isReady);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SPRING_BOOT")
  void servesItsUsersWhenReadyAndLosesNoCallOnSigterm(Launcher launcher) throws Exception {
    try (ProbeNode node = launch(launcher, Map.of()).awaitReady()) {
      assertIdentities(node);
      incrementAll();
      List<CompletableFuture<String>> inFlight = startSlowCalls(node);

      node.process().terminate();
      await().atMost(TIMEOUT).until(() -> !node.isReady());
      while (node.process().isAlive()) {
        incrementAll();
      }
      incrementAll();

      assertThat(inFlight).allSatisfy(call -> assertThat(call.join()).startsWith("200"));
      assertThat(node.process().exitCode()).isEqualTo(143);
      assertThat(PEERS.get(0).process().output())
          .as("the log of a peer")
          .containsPattern(":" + node.clusterPort() + "#\\w+ is leaving");
    }
  }

  @Test
  void springBootServesItsUsersWhenReadyAndLosesNoCallOnSigterm() throws Exception {
    servesItsUsersWhenReadyAndLosesNoCallOnSigterm(Launcher.SPRING_BOOT);
  }

  @Tag("release")
  @ParameterizedTest
  @EnumSource
  void crashLosesNoState(Launcher launcher) throws Exception {
    try (ProbeNode node = launch(launcher, Map.of()).awaitReady()) {
      incrementAll();

      node.process().signal("KILL");

      assertThat(node.process().exitCode()).isEqualTo(137);
      await().atMost(TIMEOUT).untilAsserted(() -> addToAll(0));
    }
  }

  @Tag("release")
  @ParameterizedTest
  @EnumSource
  void removedProdNodeExitsWith255(Launcher launcher) throws Exception {
    assertThat(exitCodeAfterRemoval(launcher, "prod")).isEqualTo(255);
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource
  void removedDevNodeExitsWith0(Launcher launcher) throws Exception {
    assertThat(exitCodeAfterRemoval(launcher, "dev")).isZero();
  }

  @Tag("release")
  @ParameterizedTest
  @EnumSource
  void drainThroughTheAdminPortLosesNoCallAndExitsWith0(Launcher launcher) throws Exception {
    String token = "token-of-the-operator";
    try (ProbeNode node = launch(launcher, Map.of("MESH_ADMIN_TOKEN", token)).awaitReady()) {
      List<CompletableFuture<String>> inFlight = startSlowCalls(node);
      String drain = "/mesh/v1/nodes/" + node.name() + "/drain";

      assertThat(node.admin("POST", drain, "Authorization", "Bearer " + token)).startsWith("20");

      assertThat(node.process().exitCode()).isZero();
      assertThat(inFlight).allSatisfy(call -> assertThat(call.join()).startsWith("200"));
    }
  }

  @Tag("release")
  @ParameterizedTest
  @EnumSource
  void invalidSettingExitsWith1(Launcher launcher) throws Exception {
    try (ProbeNode node = launch(launcher, Map.of("MESH_LINK_PORT", "many"))) {
      assertThat(node.process().exitCode()).isEqualTo(1);
      assertThat(node.process().output())
          .contains("actormesh.link.port")
          .doesNotContain("at org.springframework");
    }
  }

  private static int exitCodeAfterRemoval(Launcher launcher, String profile) throws Exception {
    try (ProbeNode node = launch(launcher, Map.of("MESH_PROFILE", profile)).awaitReady()) {
      node.process().signal("STOP");
      await().atMost(TIMEOUT).until(() -> members() == PEERS.size());
      node.process().signal("CONT");
      return node.process().exitCode();
    }
  }

  private static void assertIdentities(ProbeNode node) {
    String path = "/shared/after/0";
    // The gateway's backend is an external service, which authenticates requests itself.
    assertThat(node.post(path, "bob").join())
        .startsWith(node.launcher().hostsServices() ? "200 {\"identity\":\"bob\"}" : "200");
    assertThat(node.post(path, "mallory").join()).startsWith("403");
    assertThat(node.post(path, "").join()).isEqualTo("200 {\"identity\":\"\"}");
  }

  /** Starts a request to the node's own port, and a call from a peer that outlasts that request. */
  private static List<CompletableFuture<String>> startSlowCalls(ProbeNode node) {
    List<CompletableFuture<String>> calls = new ArrayList<>();
    if (node.launcher().hostsServices()) {
      calls.add(PEERS.get(0).post("/own/after/3500", "bob"));
      node.process().awaitOutput("(Replying after 3500)");
    }
    // The delay is unique, so that the logs show when this request has reached a handler.
    int delay = 1500 + node.clusterPort() % 1000;
    calls.add(node.post("/shared/after/" + delay, "bob"));
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                Stream.concat(PEERS.stream(), Stream.of(node))
                    .anyMatch(each -> each.process().output().contains("after " + delay)));
    return calls;
  }

  private static void incrementAll() {
    count++;
    addToAll(1);
    assertThat(PEERS.get(0).post("/shared/after/0", "bob").join()).startsWith("200");
  }

  /** Adds to every counter, and asserts that none has lost or repeated an increment. */
  private static void addToAll(int amount) {
    for (int counter = 0; counter < COUNTERS; counter++) {
      assertThat(PEERS.get(0).post("/counters/c" + counter + "/" + amount, "bob").join())
          .isEqualTo("200 {\"value\":" + count + "}");
    }
  }

  private static long members() {
    return Pattern.compile("\"nodeUid\"")
        .matcher(PEERS.get(0).admin("GET", "/cluster/members"))
        .results()
        .count();
  }

  private static ProbeNode launch(Launcher launcher, Map<String, String> overrides)
      throws Exception {
    if (!BUILT.containsKey(launcher)) {
      Path project = Files.createDirectory(folder.resolve(launcher.name()));
      BUILT.put(launcher, launcher.build(project, PEERS.isEmpty() ? 0 : PEERS.get(0).port()));
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Dconfig.file=" + folder.resolve("suite.conf"),
                "-Djdk.net.hosts.file=" + folder.resolve("hosts")));
    arguments.addAll(requireNonNull(BUILT.get(launcher)));
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "MESH_HOST",
                "node.test",
                "BOB_KEY",
                "key-of-bob",
                "MALLORY_KEY",
                "key-of-mallory"));
    PEERS.stream()
        .findFirst()
        .ifPresent(seed -> variables.put("MESH_SEEDS", "node.test:" + seed.clusterPort()));
    variables.putAll(overrides);
    return ProbeNode.launch(launcher, arguments, folder, variables);
  }
}
