package io.actormesh.it.durable;

import static io.actormesh.it.durable.StrayMesh.SHORT_BOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.PublicMesh;
import io.actormesh.it.durable.StrayMesh.Node;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The scenarios of {@link StrayProcessTest}. They run with {@link NodeNetwork#isolated}. */
final class StrayRun {

  enum Scenario {
    SECOND_MESH,
    OUTSIDER,
    UNREACHABLE,
    RELEASES
  }

  private final Path folder;
  private final StrayMesh mesh;
  private final PostgresServer database;
  private final String url;

  private StrayRun(Path folder) throws IOException, SQLException {
    this.folder = folder;
    mesh = new StrayMesh(folder, 3);
    database = PostgresServer.startUnrelated();
    url = StrayMesh.publish(database, database.name());
  }

  /** Runs a scenario. The arguments are a directory, its name and the options of a release. */
  public static void main(String[] args) {
    try {
      new StrayRun(Path.of(args[0]))
          .run(Scenario.valueOf(args[1]), Arrays.copyOfRange(args, 2, args.length));
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    // The nodes end with the namespace of this process.
    System.exit(0);
  }

  private void run(Scenario scenario, String[] release) throws Exception {
    switch (scenario) {
      case SECOND_MESH -> secondMesh();
      case OUTSIDER -> outsider();
      case UNREACHABLE -> unreachable();
      case RELEASES -> releases(release);
    }
    mesh.assertOneSingleton();
  }

  private Node join(int machine, String... options) throws IOException {
    return awaitJoin(mesh.start(machine, url, options));
  }

  private static Node awaitJoin(Node node) {
    node.awaitWrites();
    node.awaitVoter();
    return node;
  }

  private Node startWithoutArbiter() throws IOException {
    return mesh.start(2, url, "MESH_PROFILE=dev", "MESH_ARBITER=none");
  }

  private Node startOnLoopback(String secret) throws IOException {
    return mesh.start(2, url, "MESH_PROFILE=dev", "MESH_HOST=127.0.0.1", "MESH_SECRET=" + secret);
  }

  private void secondMesh() throws IOException {
    Node a = join(0);
    Node renamed = mesh.start(1, url, "-Dactormesh.cluster.name=renamed");
    startWithoutArbiter().awaitFailedStart("already runs", "counter", a.address());
    renamed.awaitFailedStart("already runs", a.address(), "actormesh.cluster.name");
    a.awaitWrites();

    a.process().kill();
    startOnLoopback("").awaitFailedStart("belongs to the mesh", "lacks its secret");
  }

  /** Keeps an outsider beside members that lose the database, are stopped, and finally die. */
  private void outsider() throws Exception {
    database.addPlainUser();
    database.execute("ALTER ROLE app PASSWORD 'former-password'");
    database.requirePassword("app");
    Path members = Files.writeString(folder.resolve("members.password"), "former-password");
    Path stray = Files.writeString(folder.resolve("stray.password"), "former-password");
    Node a = mesh.start(0, url, withPasswordFile(members));
    Node b = join(1, withPasswordFile(members));
    Node outsider = startOutsider(awaitJoin(a), withPasswordFile(stray));

    Files.writeString(stray, "current-password");
    database.execute("ALTER ROLE app PASSWORD 'current-password'");
    database.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'");
    // A successor would take over after 33 s, when the bound of the members has passed.
    StrayMesh.assertNoTakeover(List.of(outsider), Duration.ofSeconds(45));
    Files.writeString(members, "current-password");
    a.awaitWrites();
    b.awaitWrites();

    b.stop();
    a.stop();
    outsider.awaitReadiness(503, "never takes over");
    // This exceeds every wait that precedes a takeover from members that have left.
    StrayMesh.assertNoTakeover(List.of(outsider), Duration.ofSeconds(45));

    declareLost(outsider, join(0, withPasswordFile(members)), b);
  }

  private static String[] withPasswordFile(Path file) {
    return new String[] {SHORT_BOUND, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD_FILE=" + file};
  }

  /** Starts machine 2 behind a firewall, and waits until both sides have named each other. */
  private Node startOutsider(Node member, String... options) throws IOException {
    mesh.isolate(2, 0, 1);
    Node outsider = mesh.start(2, url, options);
    outsider.awaitReadiness(
        503, "run the mesh without this node", member.address(), "never takes over");
    member.awaitReadiness(200, outsider.address() + " uses the arbiter of this mesh");
    outsider.awaitPing();
    assertThat(outsider.process().output())
        .doesNotContain("once it reaches that database", "is ready");
    return outsider;
  }

  private static void declareLost(Node outsider, Node running, Node stopped) {
    outsider.awaitReadiness(503, "[" + running.address() + "] run the mesh without this node");
    assertThat(outsider.hasRunSingleton()).isFalse();
    assertThat(outsider.declareLost(running, stopped)).startsWith("409").contains("still renews");
    running.process().kill();
    // The declaration is refused until the last renewal is too old.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(outsider.declareLost(running, stopped)).startsWith("202"));
    outsider.awaitWrites();
  }

  private void unreachable() throws IOException {
    Node a = join(0);
    Node laptop = startOnLoopback(PublicMesh.SECRET);
    Node b = joinWithClosedLinkPorts(a);
    laptop.awaitFailedStart("cannot reach the loopback address");
    restartBehindPartition(a, b);
  }

  private Node joinWithClosedLinkPorts(Node a) throws IOException {
    mesh.network.closePort(1, StrayMesh.LINK_PORT);
    Node b = mesh.start(1, url);
    b.awaitReadiness(503, "cannot connect to its link port " + NodeNetwork.address(1) + ":7356");
    a.awaitMembers(1);
    a.awaitWrites();

    // The founder has passed no check, and has all partitions.
    mesh.network.heal();
    mesh.network.closePort(0, StrayMesh.LINK_PORT);
    a.awaitReadiness(503, "gives up its partitions", NodeNetwork.address(0) + ":7356");
    b.awaitWrites();

    mesh.network.heal();
    a.awaitWrites();
    b.awaitVoter();
    return b;
  }

  private void restartBehindPartition(Node a, Node b) throws IOException {
    mesh.isolate(0, 1);
    StrayMesh.patiently("the exit of b").until(() -> !b.process().isAlive());

    Node restarted = mesh.start(1, url);
    restarted.awaitReadiness(503, "run the mesh without this node", a.address());
    restarted.awaitPing();
    restarted.awaitReadiness(503, a.address());
    a.awaitWrites();

    mesh.network.heal();
    restarted.awaitWrites();
  }

  /** Lets each release join and leave the other's mesh. Machine 0 runs the previous release. */
  private void releases(String[] previous) throws Exception {
    Node founder = join(0, previous);
    Node laptop = startWithoutArbiter();
    Node updated = joinBeside(founder, 1);
    laptop.awaitFailedStart("already runs", "counter");
    leave(founder, updated);
    leave(joinBeside(updated, 0, previous), updated);

    restartDatabaseUnder(updated);
    Node replacement = replaceIsolated(updated, previous);

    leave(joinBeside(replacement, 1), replacement);
    assertThat(replacement.add(0))
        .isEqualTo("200 " + database.count("event_journal where persistence_id = 'counter|k0'"));
  }

  private Node joinBeside(Node member, int machine, String... options) throws IOException {
    Node node = join(machine, options);
    node.awaitMembers(2);
    assertWrites(member);
    return node;
  }

  private static void leave(Node leaving, Node staying) {
    leaving.stop();
    assertWrites(staying);
    staying.awaitMembers(1);
  }

  private static void assertWrites(Node node) {
    assertThat(IntStream.range(0, StrayMesh.KEYS).mapToObj(node::add))
        .allMatch(reply -> reply.startsWith("200 "));
  }

  /** Stops the database for 5 s, and then watches the singleton for longer than its lease. */
  private void restartDatabaseUnder(Node lone) throws IOException {
    lone.awaitTicks(5);
    int singletons = mesh.singletons().size();
    database.shutDown();
    lone.awaitTicks(25);
    database.startProcess();
    Deployments.awaitRecovery(
        "Database restart of 5 s under a lone node, from the server's start", List.of(lone));
    lone.awaitTicks(100);
    assertThat(mesh.singletons()).hasSize(singletons);
  }

  private Node replaceIsolated(Node lone, String... options) throws IOException {
    mesh.isolate(0, lone.machine());
    mesh.network.cutServer(lone.machine(), database.port());
    long cut = System.nanoTime();
    Node replacement = join(0, options);
    replacement.awaitTicks(25);
    mesh.reportStop("Isolated lone node", cut);

    mesh.network.heal();
    assertThat(lone.process().awaitExit().exitCode()).isEqualTo(255);
    return replacement;
  }
}
