package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.join.ContactRoute;
import io.actormesh.membership.formation.rule.JoinFailedException;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.DiscoveryConfig;
import io.actormesh.membership.formation.settings.DiscoverySettings;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.OutsiderMode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests cluster formation through service discovery. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class DiscoveryTest {

  /** The resource lock that prevents CPU-intensive tests from running concurrently. */
  private static final String CPU_LOCK = "processors";

  private static final String SRV = "method = dns, name = mesh.test, port-name = admin";

  private final List<TestNode> nodes = new ArrayList<>();
  private final List<AutoCloseable> servers = new ArrayList<>();

  @AfterEach
  void terminate() throws Exception {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(TestNode::close);
    for (AutoCloseable server : servers) {
      server.close();
    }
  }

  @Test
  @ResourceLock(CPU_LOCK)
  void concurrentlyStartedNodesFormOneClusterUsingSrvRecords() throws IOException {
    formBySrvRecords();
  }

  @Tag("full")
  @Test
  @ResourceLock(CPU_LOCK)
  void concurrentlyStartedNodesFormOneClusterUsingAddressRecords() throws IOException {
    formByAddressRecords();
  }

  @Tag("full")
  @Test
  @ResourceLock(CPU_LOCK)
  void concurrentlyStartedNodesFormOneClusterUsingCustomDiscovery() {
    formByCustomDiscovery();
  }

  @Tag("soak")
  @RepeatedTest(20)
  void nodesRepeatedlyFormOneClusterUsingSrvRecords() throws IOException {
    formBySrvRecords();
  }

  @Tag("soak")
  @RepeatedTest(20)
  void nodesRepeatedlyFormOneClusterUsingAddressRecords() throws IOException {
    formByAddressRecords();
  }

  @Tag("soak")
  @RepeatedTest(20)
  void nodesRepeatedlyFormOneClusterUsingCustomDiscovery() {
    formByCustomDiscovery();
  }

  @Tag("full")
  @Test
  void lateNodeJoinsExistingCluster() {
    String name = "later-" + System.nanoTime();
    form(createNodes(2, customDiscovery(name, 2), admin -> KnownNodes.add(name, admin)));
    JoiningNode third = node(customDiscovery(name, 2));
    KnownNodes.add(name, third.admin());
    TestNode.join(third.start());
    assertThat(third.view().members()).hasSize(3);
  }

  @Tag("full")
  @Test
  void nodeOfAnotherMeshIsRejectedAndLogsTheReason() {
    String name = "strange-" + System.nanoTime();
    JoiningNode first = node(customDiscovery(name, 1));
    KnownNodes.add(name, first.admin());
    TestNode.join(first.start());
    JoiningNode foreignNode =
        JoiningNode.create(
            "stranger", customDiscovery(name, 1), "127.0.0.1", 0, "actormesh.cluster.name = other");
    nodes.add(foreignNode.node);
    try (CapturedLogs formationLog = CapturedLogs.of("io.actormesh.membership.formation").start()) {
      assertThat(failureOf(foreignNode.start().join()))
          .hasMessageContaining("rejects this node: actormesh.cluster.name");
      String rejecting = first.node.address.toString();
      formationLog.awaitMessage(rejecting, "actormesh.cluster.name is");
    }
  }

  @Tag("full")
  @Test
  void joinFailureListsDiscoveredNodesWhenTooFewAreFound() {
    String name = "few-" + System.nanoTime();
    JoiningNode alone = node(customDiscovery(name, 3));
    KnownNodes.add(name, alone.admin());

    JoinFailedException failure = failureOf(alone.start(Duration.ofSeconds(3)).join());

    assertThat(failure.tried()).containsExactly(alone.admin());
    assertThat(failure)
        .hasMessageContaining("discovered only [" + alone.admin() + "], but 3 nodes")
        .hasMessageContaining("required-nodes");
  }

  @Tag("full")
  @Test
  void joinOnlyNodeDoesNotFormCluster() {
    String name = "only-join-" + System.nanoTime();
    JoiningNode alone = node(customDiscovery(name, 1) + ", forms-new = off");
    KnownNodes.add(name, alone.admin());
    JoinFailedException failure = failureOf(alone.start(Duration.ofSeconds(4)).join());
    assertThat(failure).hasMessageContaining("forms-new is off");
  }

  /**
   * Forms a cluster using SRV records. The host name in a node's record must match the node's
   * canonical host name.
   */
  private void formBySrvRecords() throws IOException {
    DnsServer dns = dns();
    String discovery = SRV + ", required-nodes = 5" + nameserver(dns);
    List<JoiningNode> started = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      JoiningNode node = node(discovery, "localhost", 0);
      dns.addSrvRecord("_admin._tcp.mesh.test", "localhost", node.admin().port());
      started.add(node);
    }
    form(started);
  }

  private void formByAddressRecords() throws IOException {
    Prerequisites.requireLoopbackRange();
    DnsServer dns = dns();
    int admin = UnusedPorts.next();
    String discovery = "method = dns, name = mesh.test, contact-port = " + admin + nameserver(dns);
    List<JoiningNode> started = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      String host = "127.0.0." + i;
      started.add(node(discovery + ", required-nodes = 5", host, admin));
      dns.address("mesh.test", host);
    }
    form(started);
  }

  private void formByCustomDiscovery() {
    String name = "other-" + System.nanoTime();
    form(createNodes(5, customDiscovery(name, 5), admin -> KnownNodes.add(name, admin)));
  }

  private static String customDiscovery(String name, int required) {
    return "method = known-nodes, name = " + name + ", required-nodes = " + required;
  }

  private static String nameserver(DnsServer dns) {
    return ", dns.nameservers = [\"" + dns.address() + "\"]";
  }

  private DnsServer dns() throws IOException {
    DnsServer dns = DnsServer.start();
    servers.add(dns);
    return dns;
  }

  private List<JoiningNode> createNodes(int count, String discovery, Consumer<HostPort> register) {
    List<JoiningNode> created = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      created.add(node("required-nodes = " + count + ", " + discovery));
    }
    created.forEach(node -> register.accept(node.admin()));
    return created;
  }

  /**
   * Starts the nodes concurrently in random order and waits until each node sees all members as up.
   */
  private void form(List<JoiningNode> created) {
    long seed = System.nanoTime();
    List<JoiningNode> order = new ArrayList<>(created);
    Collections.shuffle(order, new Random(seed));
    List<Membership> memberships = order.stream().map(JoiningNode::start).toList();
    memberships.stream().map(Membership::join).toList().forEach(TestNode::await);
    for (JoiningNode node : order) {
      await("order " + seed)
          .atMost(TIMEOUT)
          .until(() -> countUpMembers(node.view()) == created.size());
    }
    System.out.printf(
        Locale.ROOT,
        "RESULT %d nodes started concurrently using %s: one cluster after %.1f s%n",
        created.size(),
        created.get(0).formation.method().describe(),
        (System.nanoTime() - seed) / 1e9);
  }

  private static long countUpMembers(MembershipView view) {
    return view.members().stream().map(Member::status).filter(s -> s.isUpOrWeaklyUp()).count();
  }

  private JoiningNode node(String discovery) {
    return node(discovery, "127.0.0.1", 0);
  }

  private JoiningNode node(String discovery, String host, int adminPort) {
    JoiningNode node = JoiningNode.create("node-" + nodes.size(), discovery, host, adminPort, "");
    nodes.add(node.node);
    return node;
  }

  private static JoinFailedException failureOf(CompletionStage<?> stage) {
    var failed = new CompletableFuture<Throwable>();
    stage.whenComplete((value, e) -> failed.complete(e));
    Throwable failure = TestNode.await(failed);
    return (JoinFailedException) (failure.getCause() == null ? failure : failure.getCause());
  }

  /** A joining node together with the admin port that serves its bootstrap requests. */
  private static final class JoiningNode {

    private final TestNode node;
    private final FormationSettings formation;
    private final HostPort admin;
    private final AtomicReference<Function<HttpRequest, CompletionStage<HttpResponse>>> handler =
        new AtomicReference<>(
            request ->
                CompletableFuture.completedFuture(
                    HttpResponse.create().withStatus(StatusCodes.SERVICE_UNAVAILABLE)));
    private @Nullable Membership membership;

    private JoiningNode(TestNode node, FormationSettings formation, String host, int adminPort) {
      this.node = node;
      this.formation = formation;
      ServerBinding binding =
          TestNode.await(
              Http.get(node.system)
                  .newServerAt(host, adminPort)
                  .bind((Function<HttpRequest, CompletionStage<HttpResponse>>) this::handle));
      this.admin = new HostPort(host, binding.localAddress().getPort());
    }

    static JoiningNode create(
        String name, String discovery, String host, int adminPort, String nodeOverrides) {
      DiscoverySettings settings = settings(discovery);
      FormationSettings formation =
          settings.formation("membership", adminPort, DiscoveredNodes.DNS, false);
      Config overlay =
          ConfigFactory.parseString(
                  "pekko.discovery.known-nodes.class = \""
                      + KnownNodes.class.getName()
                      + "\"\npekko.remote.artery.canonical.hostname = \""
                      + host
                      + "\"\npekko.remote.artery.bind.hostname = \""
                      + host
                      + "\"\n"
                      + nodeOverrides)
              .withFallback(DiscoveryConfig.of(formation.method(), settings));
      return new JoiningNode(
          TestNode.create(name, overlay.root().render()), formation, host, adminPort);
    }

    private static DiscoverySettings settings(String overrides) {
      Config config =
          ConfigFactory.parseString(overrides)
              .withFallback(ConfigFactory.load().getConfig("actormesh.discovery"));
      return new DiscoverySettings(
          config.getString("method"),
          List.of(),
          Duration.ofSeconds(2),
          TIMEOUT,
          Duration.ofMillis(500),
          config.getBoolean("forms-new"),
          Set.of(),
          OutsiderMode.WAIT,
          new DiscoverySettings.Query(
              Optional.of(config.getString("name")),
              Optional.of(config.getString("port-name")).filter(name -> !name.isEmpty()),
              Optional.of("tcp"),
              config.getInt("contact-port"),
              config.getInt("required-nodes"),
              Duration.ofSeconds(1),
              config.getStringList("dns.nameservers"),
              Optional.empty(),
              ""));
    }

    private CompletionStage<HttpResponse> handle(HttpRequest request) throws Exception {
      return requireNonNull(handler.get()).apply(request);
    }

    HostPort admin() {
      return admin;
    }

    MembershipView view() {
      return requireNonNull(membership).view();
    }

    Membership start() {
      return start(TIMEOUT);
    }

    Membership start(Duration joinTimeout) {
      handler.set(
          request -> CompletableFuture.completedStage(ContactRoute.respond(node.system, request)));
      Membership started = node.start(formation.method(), joinTimeout);
      membership = started;
      return started;
    }
  }
}
