package io.actormesh.it.durable;

import static io.actormesh.it.durable.Deployments.NO_BOUND;
import static io.actormesh.it.durable.Deployments.awaitRecovery;
import static io.actormesh.it.durable.Deployments.awaitStart;
import static io.actormesh.it.durable.Deployments.awaitStartAfterWait;
import static io.actormesh.it.durable.Deployments.incrementTo;
import static io.actormesh.test.database.ProceduresPage.commands;

import io.actormesh.it.durable.StrayMesh.Node;
import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.util.List;

/**
 * The scenarios of docs/operations/database-procedures.md, which run the commands of that page.
 * Those without a bound would never recover if they depended on the expiry of the former nodes.
 */
final class DatabaseScenarios {

  private final Deployments deployments;
  private final ShopDatabase database;
  private final PostgresServer server;

  DatabaseScenarios(Deployments deployments, ShopDatabase database) {
    this.deployments = deployments;
    this.database = database;
    server = database.server();
  }

  private List<Node> start(String procedure, String url, String... options) throws IOException {
    List<Node> nodes = deployments.start(2, url, options);
    awaitStart(procedure, nodes);
    return nodes;
  }

  /** Starts staging on a dump while production runs, and then restores production from it. */
  void dump() throws Exception {
    List<Node> production = start("Empty database", database.url(), NO_BOUND);
    incrementTo(1, production);
    server.runScript(commands("Backup").get(0));
    incrementTo(2, production);

    ShopDatabase copy = ShopDatabase.start();
    server.runScript(copy.as("STAGING") + commands("Staging from a dump").get(0));
    List<Node> staging = deployments.startApartFrom(production, copy.url(), NO_BOUND);
    awaitStart("Staging from a dump", staging);
    incrementTo(2, staging);
    incrementTo(3, production);
    deployments.drain(staging);

    deployments.drain(production);
    server.runScript(commands("Restore").get(0));
    incrementTo(2, start("Restore of a dump", database.url(), NO_BOUND));
    deployments.mesh.assertOneSingleton(staging.get(0).machine(), staging.get(1).machine());
  }

  void baseBackup() throws Exception {
    List<Node> former = start("Empty database", database.url());
    incrementTo(1, former);
    server.runScript("pg_basebackup --pgdata=backup --checkpoint=fast --no-sync");
    incrementTo(2, former);

    deployments.drain(former);
    server.shutDown();
    server.runScript("rm -r data && mv backup data");
    server.startProcess();

    List<Node> nodes = deployments.start(2, database.url());
    awaitStartAfterWait("Restore of a base backup", nodes, former);
    incrementTo(2, nodes);
    deployments.mesh.assertOneSingleton();
  }

  void fullStop() throws Exception {
    List<Node> first = start("Empty database", database.url());
    incrementTo(1, first);

    deployments.drain(first);
    server.shutDown();
    server.startProcess();
    List<Node> second = start("Full stop, nodes first", database.url());
    incrementTo(2, second);

    server.shutDown();
    deployments.drain(second);
    server.startProcess();
    List<Node> third = deployments.start(2, database.url());
    awaitStartAfterWait("Full stop, database first", third, second);
    incrementTo(3, third);
    deployments.mesh.assertOneSingleton();
  }

  /** Moves the database by logical replication, by a dump and to a standby, and upgrades it. */
  void move() throws Exception {
    List<Node> nodes = start("Empty database", database.url(), NO_BOUND);
    incrementTo(1, nodes);

    ShopDatabase replica = ShopDatabase.start();
    String urls = database.as("OLD") + replica.as("NEW");
    List<String> steps = commands("Logical replication");
    server.runScript(urls + steps.get(0) + untilTrue(steps.get(1)));
    incrementTo(2, nodes);
    deployments.drain(nodes);
    server.runScript(urls + untilTrue(steps.get(2)) + steps.get(3));
    server.shutDown();
    nodes = start("Move by logical replication", replica.url(), NO_BOUND);
    incrementTo(3, nodes);

    ShopDatabase primary = ShopDatabase.start();
    deployments.drain(nodes);
    server.runScript(replica.as("OLD") + primary.as("NEW") + commands("Dump and restore").get(0));
    replica.server().shutDown();
    ShopDatabase standby = primary.startStandby();
    nodes = start("Move by a dump", primary.urlWith(standby), NO_BOUND);
    incrementTo(4, nodes);

    primary.server().shutDown();
    server.runScript(standby.as("NEW") + commands("Physical standby").get(0));
    awaitRecovery("Move to a standby, from the promotion", nodes);
    incrementTo(5, nodes);

    upgrade(standby.server());
    awaitRecovery("pg_upgrade, from the server's start", nodes);
    incrementTo(6, nodes);

    deployments.drain(nodes);
    incrementTo(7, start("New nodes after pg_upgrade", standby.url(), NO_BOUND));
    deployments.mesh.assertOneSingleton();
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
