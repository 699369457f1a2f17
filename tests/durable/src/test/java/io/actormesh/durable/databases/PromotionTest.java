package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Bank;
import io.actormesh.fixtures.Lease;
import io.actormesh.fixtures.Partitions;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PgBouncer;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the history of the database under running nodes, whose user has no special rights. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class PromotionTest {

  private static final List<String> ACCOUNTS =
      IntStream.range(0, 12).mapToObj(number -> "account" + number).toList();

  @TempDir Path folder;

  private volatile CompletableFuture<Done> deliveries =
      CompletableFuture.completedFuture(Done.done());
  private final Bank bank = new Bank(() -> get(deliveries));
  private final AtomicInteger transfers = new AtomicInteger();

  @Test
  void everySurvivingEventTakesEffectOnceAndTheFormerPrimaryIsRefused() throws Exception {
    try (PostgresServer primary = startPrimary();
        PostgresServer standby = primary.startStandby();
        MeshCluster mesh =
            start(
                primary.url().replace("/postgres", ",127.0.0.1:" + standby.port() + "/postgres"))) {
      promoteUnderLoad(
          mesh,
          primary,
          standby,
          () -> {
            primary.crash();
            return true;
          });

      primary.startProcess();
      long events = primary.count("event_journal");
      standby.execute(
          "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'");
      awaitHealth(mesh, "refuses the database server 127.0.0.1:" + primary.port());
      mesh.start();
      bookOnAll(mesh, "after the return");
      assertConsistent(mesh, standby);

      standby.crash();
      awaitHealth(mesh, "Failed to access the state database");
      assertThat(Stages.succeeds(book(mesh, "new", "refused"))).isFalse();
      assertThat(primary.count("event_journal")).isEqualTo(events);
    }
  }

  @Tag("full")
  @Test
  void poolerThatKeepsItsClientConnectionsHidesNoPromotion() throws Exception {
    try (PostgresServer primary = startPrimary();
        PostgresServer standby = primary.startStandby();
        PgBouncer pool = PgBouncer.start(primary, folder, 20, "app");
        MeshCluster mesh = start(pool.url())) {
      promoteUnderLoad(
          mesh,
          primary,
          standby,
          () -> {
            pool.redirect(standby);
            return true;
          });

      long events = primary.count("event_journal");
      pool.redirect(primary);
      assertThat(Stages.succeeds(book(mesh, "new", "refused"))).isFalse();
      awaitHealth(mesh, ":" + primary.port() + "), which is a former primary");
      assertThat(primary.count("event_journal")).isEqualTo(events);

      pool.redirect(standby);
      bookOnAll(mesh, "after the correction");
      assertConsistent(mesh, standby);
    }
  }

  @Tag("full")
  @Test
  void restoreUnderRunningNodesDiscardsTheirState() throws Exception {
    try (PostgresServer server = startPrimary();
        MeshCluster mesh = start(server.url())) {
      bookOnAll(mesh, "kept");
      server.runScript("pg_dump --format=custom --file=dump postgres");
      bookOnAll(mesh, "lost");
      assertConsistent(mesh, server);

      server.runScript("createdb restored && pg_restore --dbname=restored dump");
      Sql.execute(server.url("template1"), "DROP DATABASE postgres WITH (FORCE)");
      Sql.execute(server.url("template1"), "ALTER DATABASE restored RENAME TO postgres");

      awaitHealth(mesh, "has been restored");
      assertRepeatedCommandsAreStored(mesh, server);
    }
  }

  @Tag("full")
  @Test
  void restoredDataDirectoryIsDistinguishedFromARestart() throws Exception {
    try (PostgresServer server = startPrimary();
        MeshCluster mesh = start(server.url())) {
      bookOnAll(mesh, "kept");
      server.crash();
      server.runScript("cp -Rp data backup");
      server.startProcess();
      bookOnAll(mesh, "lost");
      assertConsistent(mesh, server);
      assertThat(ViewAdmin.get(mesh.node(0), "/health/ready")).doesNotContain("has discarded");

      server.crash();
      server.runScript("rm -r data && mv backup data");
      server.startProcess();

      awaitHealth(mesh, "has been restored");
      assertRepeatedCommandsAreStored(mesh, server);
    }
  }

  @Tag("full")
  @Test
  void restoredServerWithALongerLogIsDetectedByItsData() throws Exception {
    try (PostgresServer server = startPrimary();
        MeshCluster mesh = start(server.url())) {
      bookOnAll(mesh, "kept");
      server.runScript("pg_basebackup --pgdata=backup --checkpoint=fast --no-sync");
      bookOnAll(mesh, "lost");
      assertConsistent(mesh, server);

      restoreWithALongerLog(server, "");

      awaitHealth(mesh, "has been restored");
      assertRepeatedCommandsAreStored(mesh, server);
    }
  }

  @Tag("full")
  @Test
  void reminderIsNotConfirmedByANodeThatHasNotSeenTheRestoredServerYet() throws Exception {
    try (PostgresServer server = startPrimary()) {
      server.execute("CREATE ROLE user0 LOGIN IN ROLE app; CREATE ROLE user1 LOGIN IN ROLE app");
      server.execute("ALTER ROLE user0 SET ROLE app; ALTER ROLE user1 SET ROLE app");
      try (MeshCluster mesh = startWithOwnUsers(server.url())) {
        int host = awaitHostOfSecondPartition(mesh);
        String key =
            ACCOUNTS.stream()
                .filter(id -> HeldPartitions.partitionOf(id, 2) == 1)
                .findFirst()
                .orElseThrow();
        get(
            mesh.client(Lease.CONTRACT)
                .<Done>ask(to -> new Lease.Remind(key, "once", Duration.ofDays(1), false, to)));
        server.runScript("pg_basebackup --pgdata=backup --checkpoint=fast --no-sync");
        get(mesh.client(Lease.CONTRACT).<Done>ask(to -> new Lease.Due(key, "once", to)));

        // The other node sends the reminders, and has lost no write of its own.
        restoreWithALongerLog(
            server,
            "ALTER ROLE user"
                + host
                + " NOLOGIN; UPDATE actormesh_reminder SET due = 0, next_try = 0 WHERE name = 'once';");
        await()
            .atMost(60, SECONDS)
            .until(
                () -> server.count("actormesh_reminder where name = 'once' and failures = 0") == 0);
        server.execute("ALTER ROLE user" + host + " LOGIN");

        await()
            .atMost(60, SECONDS)
            .until(() -> server.count("actormesh_reminder where name = 'once'") == 0);
        assertThat(server.count("event_journal where persistence_id = 'lease|" + key + "'"))
            .isOne();
      }
    }
  }

  private static MeshCluster startWithOwnUsers(String url) {
    return MeshCluster.builder()
        .nodes(2)
        .config(Sql.settings(url) + "actormesh.keyed.partitions = 2")
        .environment(index -> Map.of("MESH_STATE_USER", "user" + index))
        .each(
            (node, index) ->
                node.hostWith(
                    Lease.CONTRACT,
                    Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
                    (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT))))
        .start();
  }

  /** Returns the index of the node that holds only partition 1. */
  private static int awaitHostOfSecondPartition(MeshCluster mesh) {
    Partitions.awaitBalanced(mesh, "lease", 2);
    String host =
        mesh.node(0).services().lookup("lease").stream()
            .filter(
                endpoint ->
                    HeldPartitions.parse(endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
                        .orElseThrow()
                        .held()
                        .get(1))
            .findFirst()
            .orElseThrow()
            .endpoint();
    return host.startsWith(mesh.node(0).name() + "/") ? 0 : 1;
  }

  /** Replaces the data directory with the base backup, after running statements in the latter. */
  private static void restoreWithALongerLog(PostgresServer server, String statements)
      throws Exception {
    server.crash();
    // Each switch skips the rest of a log file, as a new base backup does.
    server.runScript(
        """
        chmod 700 backup
        for i in 1 2 3; do
          echo "@statements CREATE TABLE filler$i (); SELECT pg_switch_wal();" | postgres --single -F -D backup postgres
        done
        rm -r data && mv backup data
        """
            .replace("@statements", statements));
    server.startProcess();
  }

  @Tag("full")
  @Test
  void crashOfOneBackendLosesNoCommitAlthoughTheDefaultIsAsynchronous() throws Exception {
    try (PostgresServer server = startPrimary()) {
      server.execute("ALTER ROLE app SET synchronous_commit = off");
      try (MeshCluster mesh = start(server.url())) {
        bookOnAll(mesh, "kept");
        assertConsistent(mesh, server);
        server.execute("CHECKPOINT");
        // A stopped log writer flushes nothing, however long the test takes.
        server.runScript(
            "kill -STOP $(psql -Atc \"SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'\" postgres)");
        bookOnAll(mesh, "unflushed");

        server.runScript(
            "kill -KILL $(psql -Atc \"SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'\" postgres)");

        awaitStored(server, "accounts|", "unflushed");
        bookOnAll(mesh, "later");
        assertConsistent(mesh, server);
      }
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"pg_last_wal_replay_lsn", "pg_current_wal_flush_lsn"})
  void nodesWorkWithoutALogFunction(String function) throws Exception {
    try (PostgresServer server = startPrimary()) {
      server.execute("REVOKE EXECUTE ON FUNCTION " + function + " FROM PUBLIC");
      try (MeshCluster mesh = start(server.url())) {
        bookOnAll(mesh, "first");
        awaitStored(server, "accounts|", "first");
      }
    }
  }

  /** Promotes a standby that has some events but lacks their effects, and then switches to it. */
  private void promoteUnderLoad(
      MeshCluster mesh, PostgresServer primary, PostgresServer standby, Callable<?> switchOver)
      throws Exception {
    bookOnAll(mesh, "first");
    ScheduledExecutorService load = Executors.newScheduledThreadPool(4);
    for (String account : ACCOUNTS.subList(0, 4)) {
      var unused =
          load.scheduleWithFixedDelay(
              () -> Stages.succeeds(book(mesh, account, transfers.incrementAndGet())),
              0,
              150,
              TimeUnit.MILLISECONDS);
    }
    try (Connection locks = Sql.connect(primary.url())) {
      deliveries = new CompletableFuture<>();
      bookOnAll(mesh, "held");
      awaitStored(standby, "accounts|", "held");
      standby.execute("SELECT pg_promote()");
      // The locks keep the acknowledgements in memory, from where a node could repeat them.
      locks.setAutoCommit(false);
      Sql.execute(
          locks,
          "SELECT FROM actormesh_pending WHERE consumer_id IN (SELECT id FROM actormesh_consumer"
              + " WHERE name IN ('deduplicated', 'topic')) FOR UPDATE");
      deliveries.complete(Done.done());
      awaitStored(primary, "ledgers|deduplicated-", "held");
      awaitStored(primary, "ledgers|idempotent-", "held");
      bookOnAll(mesh, "lost");
      switchOver.call();
      awaitHealth(mesh, "has failed over");
      bookOnAll(mesh, "after");
    } finally {
      load.shutdown();
      assertThat(load.awaitTermination(60, SECONDS)).isTrue();
    }
    assertRepeatedCommandsAreStored(mesh, standby);
    assertThat(ViewAdmin.get(mesh.node(0), "/metrics"))
        .containsPattern("mesh_state_history_changes_total\\{cause=\"promotion\".*} 1");
  }

  private void assertRepeatedCommandsAreStored(MeshCluster mesh, PostgresServer server)
      throws SQLException {
    assertThat(Bank.stored(server).values()).noneMatch(all -> all.contains(Bank.transfer("lost")));
    bookOnAll(mesh, "lost");
    awaitStored(server, "accounts|", "lost");
    assertConsistent(mesh, server);
  }

  private void assertConsistent(MeshCluster mesh, PostgresServer server) throws SQLException {
    Bank.awaitCredits(server, ACCOUNTS);
    Map<String, List<String>> stored = Bank.stored(server);
    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(ACCOUNTS)
                    .allSatisfy(
                        account ->
                            assertThat(
                                    get(mesh.view(bank.statements).get(account))
                                        .orElseThrow()
                                        .transfers())
                                .isEqualTo(stored.get("accounts|" + account))));
    System.out.println(
        "Events with all their effects: "
            + server.count("event_journal where persistence_id like 'accounts|%'"));
  }

  private static PostgresServer startPrimary() throws Exception {
    PostgresServer server = PostgresServer.start();
    server.addPlainUser();
    return server;
  }

  private MeshCluster start(String url) {
    return MeshCluster.builder()
        .nodes(2)
        .config(Sql.settings(url) + "actormesh.state.user = app")
        .each((node, index) -> bank.host(node))
        .start();
  }

  private static void bookOnAll(MeshCluster mesh, String transfer) {
    await()
        .atMost(60, SECONDS)
        .until(
            () ->
                ACCOUNTS.stream()
                    .allMatch(account -> Stages.succeeds(book(mesh, account, transfer))));
  }

  private static CompletionStage<Done> book(MeshCluster mesh, String account, Object transfer) {
    return mesh.client(Bank.ACCOUNTS)
        .ask(replyTo -> new Bank.BookOnce(account, Bank.transfer(transfer), replyTo));
  }

  private static void awaitStored(PostgresServer server, String prefix, String transfer) {
    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              Map<String, List<String>> stored = Bank.stored(server);
              ACCOUNTS.forEach(
                  account ->
                      assertThat(stored.get(prefix + account)).contains(Bank.transfer(transfer)));
            });
  }

  private static void awaitHealth(MeshCluster mesh, String text) {
    await()
        .atMost(60, SECONDS)
        .untilAsserted(
            () ->
                mesh.nodes()
                    .forEach(
                        node -> assertThat(ViewAdmin.get(node, "/health/ready")).contains(text)));
  }
}
