package io.actormesh.durable.databases;

import static io.actormesh.durable.databases.ArbiterNode.KEYS;
import static io.actormesh.durable.databases.ArbiterNode.POLICY;
import static io.actormesh.durable.databases.ArbiterNode.patiently;
import static io.actormesh.test.Stages.get;
import static io.actormesh.test.database.ProceduresPage.commands;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the commands of docs/operations/database-procedures.md under a mesh with an arbiter, which
 * must recover without an operator. New nodes have new addresses, and the former ones are silent.
 */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class DatabaseProceduresTest {

  /** The setting with which a wait for the expiry of two former nodes would never end. */
  private static final String NO_BOUND = "cluster.max-time-without-arbiter = unlimited";

  private static final String SHORT_BOUND = "cluster.max-time-without-arbiter = 30 s";

  @TempDir Path folder;

  private final List<PostgresServer> servers = new ArrayList<>();
  private ArbiterNodes mesh;
  private PostgresServer server;
  private ShopDatabase database;

  @BeforeEach
  void startServer() throws Exception {
    server = own(PostgresServer.start());
    database = ShopDatabase.createIn(server);
    mesh = new ArbiterNodes(folder);
  }

  @AfterEach
  void stop() throws IOException {
    try {
      if (mesh != null) {
        mesh.close();
      }
    } finally {
      servers.forEach(PostgresServer::close);
    }
  }

  @Test
  void stagingKeepsItsPoliciesOnADumpFromWhichProductionIsThenRestored() throws Exception {
    List<ArbiterNode> production = start(database.url(), NO_BOUND);
    appendUpTo(1, production);
    server.runScript(commands("Backup").get(0));
    appendUpTo(2, production);

    ShopDatabase copy = startUnrelated();
    server.runScript(copy.as("STAGING") + commands("Staging from a dump").get(0));
    try (ArbiterNodes staging = new ArbiterNodes(folder)) {
      ArbiterNode onEmpty = staging.start(copy.server().url(), NO_BOUND);
      onEmpty.awaitWrites();
      onEmpty.putPolicy("deadline = 17 s");
      ArbiterNode onCopy = staging.restart(onEmpty, copy.url(), NO_BOUND);
      staging.awaitMesh(List.of(onCopy));

      appendUpTo(2, List.of(onCopy));
      appendUpTo(3, production);
      assertThat(onCopy.admin(POLICY)).contains("17 s");
      assertThat(production).allMatch(node -> node.members() == 2);
      assertThat(production).noneMatch(node -> node.admin(POLICY).contains("17 s"));
      assertThat(Sql.count(database.url(), "actormesh_policy")).isZero();
    }

    mesh.drainAndSilence(production);
    server.runScript(commands("Restore").get(0));
    appendUpTo(2, start(database.url(), NO_BOUND));
  }

  @Test
  void meshResumesOnABaseBackupAfterTheBoundOfTheNodesThatItLists() throws Exception {
    List<ArbiterNode> former = start(database.url(), SHORT_BOUND);
    appendUpTo(1, former);
    server.runScript("pg_basebackup --pgdata=backup --checkpoint=fast --no-sync");
    appendUpTo(2, former);

    mesh.drainAndSilence(former);
    server.shutDown();
    server.runScript("rm -r data && mv backup data");
    server.startProcess();

    appendUpTo(2, startAfterWaitFor(former));
  }

  @Test
  void meshResumesAfterAFullStopInEitherOrder() throws Exception {
    List<ArbiterNode> first = start(database.url(), NO_BOUND);
    appendUpTo(1, first);

    mesh.drainAndSilence(first);
    server.shutDown();
    server.startProcess();
    List<ArbiterNode> second = start(database.url(), SHORT_BOUND);
    appendUpTo(2, second);

    server.shutDown();
    mesh.drainAndSilence(second);
    server.startProcess();
    appendUpTo(3, startAfterWaitFor(second));
  }

  @Test
  void databaseIsMovedByEachMethodAndUpgraded() throws Exception {
    enableLogicalReplication();
    List<ArbiterNode> nodes = start(database.url(), NO_BOUND);
    appendUpTo(1, nodes);

    ShopDatabase replica = startUnrelated();
    String urls = database.as("OLD") + replica.as("NEW");
    List<String> steps = commands("Logical replication");
    server.runScript(urls + steps.get(0) + untilTrue(steps.get(1)));
    appendUpTo(2, nodes);
    mesh.drainAndSilence(nodes);
    server.runScript(urls + untilTrue(steps.get(2)) + steps.get(3));
    server.shutDown();
    nodes = start(replica.url(), NO_BOUND);
    appendUpTo(3, nodes);

    ShopDatabase primary = startUnrelated();
    mesh.drainAndSilence(nodes);
    server.runScript(replica.as("OLD") + primary.as("NEW") + commands("Dump and restore").get(0));
    replica.server().shutDown();
    ShopDatabase standby = new ShopDatabase(own(primary.server().startStandby()));
    nodes = start(primary.urlWith(standby), NO_BOUND);
    appendUpTo(4, nodes);

    primary.server().shutDown();
    server.runScript(standby.as("NEW") + commands("Physical standby").get(0));
    mesh.awaitMesh(nodes);
    appendUpTo(5, nodes);

    upgrade(standby.server());
    mesh.awaitMesh(nodes);
    appendUpTo(6, nodes);

    mesh.drainAndSilence(nodes);
    appendUpTo(7, start(standby.url(), NO_BOUND));
  }

  @Test
  void nodeOnALogicalReplicaOfARunningMeshFails() throws Exception {
    enableLogicalReplication();
    ArbiterNode member = mesh.start(server.url(), "");
    mesh.awaitMesh(List.of(member));
    server.execute("CREATE PUBLICATION partial FOR TABLE event_journal, actormesh_reminder");
    server.execute("CREATE PUBLICATION complete FOR ALL TABLES");
    PostgresServer partial = own(PostgresServer.restore(server));
    PostgresServer complete = own(PostgresServer.restore(server));
    partial.execute("DELETE FROM actormesh_member");

    ArbiterNode first = mesh.start(subscribe(partial, "partial"), "");
    ArbiterNode second =
        mesh.start(subscribe(complete, "complete"), "discovery.join-timeout = 20 s");

    first.assertFailedStart("already runs diary", member.address());
    second.assertFailedStart("but a replica of it", member.address());
    assertThat(member.members()).isOne();
    member.awaitWrites();
  }

  private PostgresServer own(PostgresServer started) {
    servers.add(started);
    return started;
  }

  private ShopDatabase startUnrelated() throws IOException, SQLException {
    return ShopDatabase.createIn(own(PostgresServer.startUnrelated()));
  }

  private void enableLogicalReplication() throws IOException, SQLException {
    server.execute("ALTER SYSTEM SET wal_level = logical");
    server.shutDown();
    server.startProcess();
  }

  /** Subscribes a copy to the changes of the server, and returns the copy's URL. */
  private String subscribe(PostgresServer replica, String publication) throws SQLException {
    replica.execute(
        ("CREATE SUBSCRIPTION " + publication)
            + (" CONNECTION 'host=127.0.0.1 user=shop dbname=postgres port=" + server.port())
            + ("' PUBLICATION " + publication + " WITH (copy_data = false)"));
    return replica.url();
  }

  private List<ArbiterNode> start(String url, String settings) {
    List<ArbiterNode> nodes = List.of(mesh.start(url, settings), mesh.start(url, settings));
    mesh.awaitMesh(nodes);
    return nodes;
  }

  /** Starts two nodes, which must be ready and report their wait before they form the mesh. */
  private List<ArbiterNode> startAfterWaitFor(List<ArbiterNode> silent) {
    String[] addresses = silent.stream().map(ArbiterNode::address).toArray(String[]::new);
    List<ArbiterNode> nodes =
        List.of(mesh.start(database.url(), ""), mesh.start(database.url(), ""));
    for (ArbiterNode node : nodes) {
      patiently("the wait of " + node.address())
          .failFast(() -> node.ranSingleton().get())
          .untilAsserted(
              () ->
                  assertThat(List.of(node.admin("/health/ready"), node.admin("/mesh/v1/check")))
                      .allSatisfy(
                          text ->
                              assertThat(text)
                                  .contains(addresses)
                                  .containsPattern("silent nodes .* until \\d")));
      node.awaitReady();
    }
    assertThat(nodes).noneMatch(node -> node.ranSingleton().get());
    mesh.awaitMesh(nodes);
    return nodes;
  }

  /**
   * Appends to a set of diaries, and verifies their new length. They differ from the diaries of
   * {@link ArbiterNode#awaitWrites}, whose failed writes may have taken effect.
   */
  private static void appendUpTo(int entries, List<ArbiterNode> nodes) {
    for (int key = 0; key < KEYS; key++) {
      assertThat(get(nodes.get(key % nodes.size()).append("key" + key))).isEqualTo(entries);
    }
  }

  private static String untilTrue(String query) {
    return "until [ \"$(" + query.strip() + ")\" = t ]; do sleep 0.2; done\n";
  }

  /** Upgrades to the same version, which also resets the system identifier and the timeline. */
  private static void upgrade(PostgresServer server) throws IOException {
    server.runScript("initdb --pgdata=new --username=shop --auth=trust --encoding=UTF8 --no-sync");
    server.shutDown();
    server.runScript(
        "OLD_BIN=$(dirname \"$(command -v pg_upgrade)\") OLD_DATA=data NEW_DATA=new\n"
            + commands("Major upgrade with pg_upgrade").get(0)
            + "cp data/pg_hba.conf new && rm -r data && mv new data");
    server.startProcess();
  }
}
