package io.actormesh.it.durable;

import static io.actormesh.it.durable.Deployments.NO_BOUND;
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
    OTHER_SECRET,
    STAGING,
    REPLICA,
    LONE_NODE,
    ZONE,
    FORGOTTEN_MACHINE,
    PASSWORD_OF_OUTSIDER,
    PARTITION,
    LINK_PORT,
    PASSWORD_ROTATION,
    RELEASES
  }

  /** The ticks of a singleton in 45 s, which exceeds every wait before a takeover. */
  private static final int TAKEOVER_TICKS = 225;

  private static final String POLICY = "/mesh/v1/policies/counter";

  private static final String[] LAPTOP = {
    "MESH_PROFILE=dev", "MESH_HOST=127.0.0.1", "MESH_SECRET="
  };

  private static final String RELEASE_DATABASE =
      "DELETE FROM actormesh_member WHERE mesh = '$announcement'";

  private final Path folder;
  private final StrayMesh mesh;
  private final PostgresServer database;
  private final String url;

  private StrayRun(Path folder) throws IOException, SQLException {
    this.folder = folder;
    mesh = new StrayMesh(folder, 4);
    database = PostgresServer.start();
    database.execute("ALTER SYSTEM SET wal_level = logical");
    url = publish(database);
  }

  /** Runs a scenario. The arguments are its name, a directory and the options of a release. */
  public static void main(String[] args) {
    try {
      new StrayRun(Path.of(args[1]))
          .run(Scenario.valueOf(args[0]), Arrays.copyOfRange(args, 2, args.length));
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
      case OTHER_SECRET -> otherSecret();
      case STAGING -> staging();
      case REPLICA -> replica();
      case LONE_NODE -> loneNode();
      case ZONE -> zone();
      case FORGOTTEN_MACHINE -> forgottenMachine();
      case PASSWORD_OF_OUTSIDER -> passwordOfOutsider();
      case PARTITION -> partition();
      case LINK_PORT -> linkPort();
      case PASSWORD_ROTATION -> passwordRotation();
      case RELEASES -> releases(release);
    }
  }

  private static String publish(PostgresServer server) throws IOException {
    return StrayMesh.publish(server, server.name());
  }

  private Node join(int machine, String... options) throws IOException {
    Node node = mesh.start(machine, url, options);
    node.awaitWrites();
    node.awaitVoter();
    return node;
  }

  private void secondMesh() throws IOException {
    Node a = join(0);
    mesh.start(2, url, "MESH_PROFILE=dev", "MESH_ARBITER=none")
        .awaitFailedStart("already runs", "counter", a.address());
    mesh.start(1, url, "-Dactormesh.cluster.name=renamed")
        .awaitFailedStart("already runs", a.address(), "actormesh.cluster.name");
    a.awaitWrites();

    a.process().kill();
    mesh.start(2, url, LAPTOP).awaitFailedStart("belongs to the mesh", "lacks its secret");
    mesh.assertOneSingleton();
  }

  private void otherSecret() throws Exception {
    Node a = join(0);
    String other = "MESH_SECRET=" + new StringBuilder(PublicMesh.SECRET).reverse();
    mesh.start(2, url, LAPTOP).awaitFailedStart("lacks its secret");
    mesh.start(2, url, "MESH_PROFILE=dev", "MESH_HOST=127.0.0.1").awaitFailedStart("loopback");
    a.stop();
    mesh.start(1, url, other).awaitFailedStart("lacks its secret", RELEASE_DATABASE);

    join(1, other + "," + PublicMesh.SECRET).stop();
    join(0, other).stop();
    mesh.start(2, url).awaitFailedStart("lacks its secret");
    database.execute(RELEASE_DATABASE);
    join(2);
    mesh.assertOneSingleton();
  }

  private void staging() throws Exception {
    Node a = join(0);
    Node staging = mesh.start(2, publish(PostgresServer.start()));
    staging.awaitWrites();
    assertThat(staging.send("PUT", 7626, POLICY, "application/hocon", "deadline = 17 s"))
        .startsWith("200");
    staging.stop();

    staging = mesh.start(2, publish(PostgresServer.restore(database)));
    staging.awaitWrites();

    staging.awaitMembers(1);
    a.awaitMembers(1);
    assertThat(staging.admin(POLICY)).contains("17 s");
    assertThat(a.admin(POLICY)).doesNotContain("17 s");
    assertThat(database.count("actormesh_policy")).isZero();
    assertThat(database.count("event_journal")).isLessThan(2L * StrayMesh.KEYS);
    assertThat(a.process().output()).doesNotContain(NodeNetwork.address(2) + ":7355#");
    mesh.assertOneSingleton(2);
  }

  private void replica() throws Exception {
    Node a = join(0);
    database.execute("CREATE PUBLICATION partial FOR TABLE event_journal, actormesh_reminder");
    database.execute("CREATE PUBLICATION complete FOR ALL TABLES");
    PostgresServer partial = PostgresServer.restore(database);
    PostgresServer complete = PostgresServer.restore(database);
    partial.execute("DELETE FROM actormesh_member");

    Node first = mesh.start(1, subscribe(partial, "partial"));
    Node second =
        mesh.start(2, subscribe(complete, "complete"), "-Dactormesh.discovery.join-timeout=20s");

    first.awaitFailedStart("already runs counter", a.address());
    second.awaitFailedStart("but a replica of it", a.address());
    a.awaitMembers(1);
    a.awaitWrites();
    mesh.assertOneSingleton();
  }

  private String subscribe(PostgresServer replica, String publication) throws Exception {
    String location = publish(replica);
    replica.execute(
        ("CREATE SUBSCRIPTION "
                + publication
                + " CONNECTION 'host=127.0.0.1 user=shop dbname=postgres port=")
            + (database.port() + "' PUBLICATION " + publication + " WITH (copy_data = false)"));
    return location;
  }

  private void loneNode() throws IOException {
    Node a = join(0);
    join(1).stop();
    a.awaitTicks(5);
    mesh.isolate(0, 1);
    mesh.network.cutServer(0, database.port());

    Node b = join(1);
    b.awaitTicks(25);
    mesh.network.heal();

    assertThat(a.process().awaitExit().exitCode()).isEqualTo(255);
    join(0).awaitMembers(2);
    mesh.assertOneSingleton();
  }

  /** Cuts the zone of both nodes off from the database and from their replacement. */
  private void zone() throws IOException {
    Node a = join(0, NO_BOUND);
    Node b = join(1, NO_BOUND);
    mesh.isolate(2, 0, 1);
    mesh.network.cutServer(0, database.port());
    mesh.network.cutServer(1, database.port());

    Node replacement = mesh.start(2, url, NO_BOUND);
    replacement.awaitReadiness(200, "may still run the mesh together", a.address(), b.address());
    replacement.awaitPing();
    a.awaitTicks(TAKEOVER_TICKS);
    assertThat(replacement.process().output()).doesNotContain("TICK");

    a.process().kill();
    b.process().kill();
    assertThat(replacement.declareLost(a, b)).startsWith("202");
    replacement.awaitWrites();
    mesh.assertOneSingleton();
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

  private void forgottenMachine() throws Exception {
    Node a = join(0);
    Node b = join(1);
    Node outsider = startOutsider(a);

    b.stop();
    a.stop();
    outsider.awaitReadiness(503, "never takes over");
    a = join(0);
    b = join(1);

    outsider.awaitReadiness(503, a.address());
    assertThat(outsider.process().output()).doesNotContain("TICK");
    assertThat(outsider.declareLost(a, b)).startsWith("409").contains("still renews");
    Node first = a;
    Node second = b;
    first.process().kill();
    second.process().kill();
    // The declaration is refused until the last renewal is too old.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(outsider.declareLost(first, second)).startsWith("202"));
    outsider.awaitWrites();
    mesh.assertOneSingleton();
  }

  private void createUser() throws Exception {
    database.addPlainUser();
    database.execute("ALTER ROLE app PASSWORD 'former-password'");
    database.requirePassword("app");
  }

  private void rotatePassword() throws Exception {
    database.execute("ALTER ROLE app PASSWORD 'current-password'");
    database.crash();
    database.startProcess();
  }

  private void passwordOfOutsider() throws Exception {
    createUser();
    Path members = Files.writeString(folder.resolve("members.password"), "former-password");
    Path stray = Files.writeString(folder.resolve("stray.password"), "former-password");
    Node a = join(0, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD_FILE=" + members);
    Node b = join(1, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD_FILE=" + members);
    Node outsider = startOutsider(a, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD_FILE=" + stray);

    Files.writeString(stray, "current-password");
    rotatePassword();
    a.awaitTicks(TAKEOVER_TICKS + 75);
    Files.writeString(members, "current-password");

    a.awaitWrites();
    b.awaitWrites();
    assertThat(outsider.process().output()).doesNotContain("TICK");
    mesh.assertOneSingleton();
  }

  private void partition() throws IOException {
    Node a = join(0);
    Node b = join(1);
    mesh.isolate(0, 1);
    StrayMesh.patiently("the exit of b").until(() -> !b.process().isAlive());

    Node restarted = mesh.start(1, url);
    restarted.awaitReadiness(503, "run the mesh without this node", a.address());
    restarted.awaitPing();
    restarted.awaitReadiness(503, a.address());
    a.awaitWrites();

    mesh.network.heal();
    restarted.awaitWrites();
    mesh.assertOneSingleton();
  }

  private void linkPort() throws IOException {
    Node a = join(0);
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
    mesh.assertOneSingleton();
  }

  /** Restarts two and then three nodes with a new password, each when the previous one is ready. */
  private void passwordRotation() throws Exception {
    createUser();
    for (int size : List.of(2, 3)) {
      database.execute("ALTER ROLE app PASSWORD 'former-password'");
      Node[] nodes = new Node[size];
      for (int machine = 0; machine < size; machine++) {
        nodes[machine] =
            join(machine, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD=former-password");
      }
      rotatePassword();
      for (int machine = size - 1; machine >= 0; machine--) {
        nodes[machine].stop();
        nodes[machine] =
            mesh.start(machine, url, "MESH_STATE_USER=app", "MESH_STATE_PASSWORD=current-password");
        nodes[machine].awaitReadiness(200);
      }
      Arrays.stream(nodes).forEach(Node::awaitWrites);
      Arrays.stream(nodes).forEach(Node::stop);
    }
    mesh.assertOneSingleton();
  }

  private void releases(String[] previous) throws Exception {
    mesh.useCleartext();
    Node[] nodes = {join(0, previous), join(1, previous)};
    mesh.start(2, url, "MESH_PROFILE=dev", "MESH_ARBITER=none")
        .awaitFailedStart("already runs", "counter");
    mesh.isolate(3, 0, 1, 2);
    Node staging = mesh.start(3, publish(PostgresServer.restore(database)));
    staging.awaitWrites();
    staging.stop();
    database.execute("CREATE PUBLICATION complete FOR ALL TABLES");
    mesh.start(
            2,
            subscribe(PostgresServer.restore(database), "complete"),
            "-Dactormesh.discovery.join-timeout=10s")
        .awaitFailedStart("but a replica of it");

    for (String[] release : List.of(new String[0], previous)) {
      for (int machine = 0; machine < nodes.length; machine++) {
        nodes[machine].stop();
        nodes[machine] = join(machine, release);
        nodes[machine].awaitMembers(2);
        Node other = nodes[1 - machine];
        assertThat(IntStream.range(0, StrayMesh.KEYS).mapToObj(other::add))
            .allMatch(reply -> reply.startsWith("200 "));
      }
    }
    assertThat(nodes[0].add(0))
        .isEqualTo("200 " + database.count("event_journal where persistence_id = 'counter|k0'"));
    mesh.assertOneSingleton(3);
  }
}
