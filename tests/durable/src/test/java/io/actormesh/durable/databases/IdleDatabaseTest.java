package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.Lease;
import io.actormesh.fixtures.TopicMesh;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the statements and connections of idle nodes, and that the nodes detect new work. */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag("full")
@Execution(CONCURRENT)
class IdleDatabaseTest {

  record Row(long cents) {}

  /** A multiple of all periods. A slow machine only lowers the count of a window. */
  private static final Duration WINDOW = Duration.ofSeconds(20);

  private static final List<ServiceContract<Wallet.Command>> WALLETS =
      Stream.of("wallet-a", "wallet-b", "wallet-c").map(Wallet::contract).toList();

  private final List<MeshNode> nodes = new ArrayList<>();
  private final AtomicInteger consumed = new AtomicInteger();
  private @Nullable MariaDbServer mariaDb;

  @SuppressWarnings("NullAway.Init") // Only the tests of PostgreSQL start it.
  private PostgresServer server;

  private void startPostgres() throws Exception {
    server = PostgresServer.start();
    server.execute("ALTER SYSTEM SET log_statement = 'all'");
    server.execute("ALTER SYSTEM SET log_line_prefix = '<%a> '");
    server.execute("SELECT pg_reload_conf()");
  }

  @AfterEach
  void stop() throws Exception {
    nodes.forEach(node -> get(node.kill()));
    if (server != null) {
      server.close();
    }
    if (mariaDb != null) {
      mariaDb.stop();
    }
  }

  @Test
  void nodesWithAllFeaturesBecomeQuietAfterABurstAndStillFindWork() throws Exception {
    startPostgres();
    MeshNode first = start(allFeatures(), "cluster.arbiter = postgresql");
    MeshNode second = start(allFeatures(), "cluster.arbiter = postgresql");
    remind(second, "later", Duration.ofMinutes(30));
    burst(first);
    await().atMost(60, SECONDS).until(() -> consumed.get() >= 90);

    awaitQuiet(WINDOW);

    remind(second, "now", Duration.ZERO);
    await().atMost(60, SECONDS).until(() -> reminded(second).contains("now"));
    // No node is notified of this event, so only a sweep can find it.
    int before = consumed.get();
    server.execute(
        """
        INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
            adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
          SELECT 'wallet-a|other', 1, writer, write_timestamp, adapter_manifest, event_ser_id,
            event_ser_manifest, event_payload FROM event_journal WHERE persistence_id = 'wallet-a|key0'
        """);
    await().atMost(60, SECONDS).until(() -> consumed.get() > before);
    server.execute("ALTER TABLE event_journal DISABLE TRIGGER actormesh_capture");
    await()
        .atMost(60, SECONDS)
        .until(() -> ViewAdmin.get(first, "/health/ready").contains("missing or disabled"));
  }

  @Test
  void nodeWithManyRemindersAndNoArbiterIsQuietAfterARestartOfTheServer() throws Exception {
    startPostgres();
    start(leases(), "");
    await().atMost(60, SECONDS).until(() -> connections(0) <= 6);

    server.execute(
        """
        INSERT INTO actormesh_reminder
            (service, actor_key, name, due, every, next_try, failures, message_type, message)
          SELECT 'lease', key, 'expire', due, 0, due, 0, '1/lease/due', ''
          FROM generate_series(1, 50000) key, (SELECT 9000000000000 AS due) later
        """);
    server.crash();
    server.startProcess();

    awaitQuiet(WINDOW);

    server.execute(
        "UPDATE actormesh_reminder SET every = 60000, next_try = due - 1 WHERE actor_key = '1'");
    await()
        .atMost(60, SECONDS)
        .until(
            () -> server.count("actormesh_reminder WHERE every > 0 AND due = 9000000000000") == 0);
  }

  @Test
  void renewalsOfSubscriptionsNeedNoStatementsButRestoreALostRegistration() throws Exception {
    startPostgres();
    Inbox inbox = new Inbox("inbox");
    MeshNodeBuilder node = MeshNode.builder().host(inbox.contract, inbox::create);
    for (int i = 0; i < 10; i++) {
      Topic<TopicMesh.Note> topic = Topic.of("news" + i, TopicMesh.Note.class);
      node.host(topic).subscribe(Subscription.fromNow(topic, inbox.contract), TopicMesh::put);
    }
    start(node, "cluster.arbiter = postgresql");

    // Each window contains a renewal of every subscription.
    awaitQuiet(Duration.ofSeconds(32));

    server.execute("DELETE FROM actormesh_consumer WHERE service = 'news0'");
    await().atMost(90, SECONDS).until(() -> server.count("actormesh_consumer") == 10);
  }

  @Test
  void nodeOnMariaDbBecomesQuietAfterABurstAndStillFindsWorkAndFaults() throws Exception {
    mariaDb = MariaDbServer.start();
    String url = mariaDb.createDatabase("shop");
    MeshNodeBuilder builder = leases();
    for (String name : List.of("wallet-a", "wallet-b", "wallet-c")) {
      ServiceContract<Wallet.Command> wallets = ServiceContract.of(name, Wallet.Command.class);
      builder.host(wallets, Wallet.placement(), id -> new Wallet(wallets, id, () -> {}));
    }
    MeshNode node = start(builder, url, "");
    remind(node, "later", Duration.ofMinutes(30));
    get(
        CompletableFuture.allOf(
            IntStream.range(0, 30)
                .mapToObj(
                    key ->
                        node.client(Lease.CONTRACT)
                            .asService()
                            .<Lease.Log>ask(replyTo -> new Lease.Show("key" + key, replyTo)))
                .toArray(CompletableFuture<?>[]::new)));

    try (Connection admin = Sql.connect(url)) {
      await().atMost(200, SECONDS).untilAsserted(() -> assertQuietWindow(admin));

      // A signal reads this row, and must not wait for its lock.
      admin.setAutoCommit(false);
      Sql.execute(
          admin, "UPDATE actormesh_reminder SET next_try = due + 1 WHERE service = 'lease'");
      assertQuietWindow(admin);
      admin.rollback();
    }

    remind(node, "now", Duration.ZERO);
    await().atMost(60, SECONDS).until(() -> reminded(node).contains("now"));
    Sql.execute(
        url,
        """
        INSERT INTO actormesh_reminder
            (service, actor_key, name, due, every, next_try, failures, message_type, message)
          VALUES ('$mesh', 'lease', 'staging', 9000000000000, 0, 9000000000000, 0, '1/marker', ''),
            ('lease', 'bob', 'expire', 9000000000000, 60000, 9000000000000, 0, '1/lease/due', '')
        """);
    await()
        .atMost(60, SECONDS)
        .until(
            () -> {
              Sql.execute(
                  url, "UPDATE actormesh_reminder SET due = due + 1 WHERE name = 'staging'");
              return readiness(node).body().contains("also runs lease");
            });
    await()
        .atMost(60, SECONDS)
        .until(() -> Sql.count(url, "actormesh_reminder WHERE every > 0 AND due = 9e12") == 0);
    Sql.execute(url, "SET GLOBAL read_only = 1");
    await().atMost(60, SECONDS).until(() -> readiness(node).body().contains("read-only"));
    Sql.execute(url, "SET GLOBAL read_only = 0");
    await().atMost(60, SECONDS).until(() -> !readiness(node).body().contains("read-only"));
    Sql.execute(url, "DELETE FROM actormesh_reminder WHERE name = 'node'");
    await().atMost(60, SECONDS).until(() -> readiness(node).statusCode() == 503);
  }

  private static HttpResponse<String> readiness(MeshNode node) throws Exception {
    return TopicMesh.admin(node, "GET", "/health/ready");
  }

  private static void burst(MeshNode node) {
    for (ServiceContract<Wallet.Command> wallets : WALLETS) {
      get(
          CompletableFuture.allOf(
              IntStream.range(0, 30)
                  .mapToObj(
                      key -> Wallet.book(node.client(wallets).asService(), "key" + key, "burst", 1))
                  .toArray(CompletableFuture<?>[]::new)));
    }
  }

  private static void assertQuietWindow(Connection mariaDb) throws Exception {
    // The second counter includes the pings by which a pool validates its connections.
    String commands =
        "SELECT sum(variable_value) FROM information_schema.global_status"
            + " WHERE variable_name IN ('QUESTIONS', 'COM_ADMIN_COMMANDS')";
    long start = System.nanoTime();
    long before = number(mariaDb, commands);
    Thread.sleep(WINDOW.toMillis());
    long sent = number(mariaDb, commands) - before - 1;
    assertThat(sent).isBetween(1L, (long) (4 * (System.nanoTime() - start) / 1e9));
    assertThat(number(mariaDb, "SELECT count(*) - 1 FROM information_schema.processlist"))
        .isBetween(1L, 6L);
  }

  private static long number(Connection connection, String sql) throws Exception {
    return Sql.query(connection, sql, row -> row.getLong(1)).get(0);
  }

  private void awaitQuiet(Duration window) {
    // Partitions move to a new node for a while, and each move causes a scan.
    await().atMost(200, SECONDS).untilAsserted(() -> assertQuietWindow(window));
  }

  private void assertQuietWindow(Duration window) throws Exception {
    int offset = server.log().length();
    long start = System.nanoTime();
    Thread.sleep(window.toMillis());
    String log = server.log().substring(offset);
    double seconds = (System.nanoTime() - start) / 1e9;
    for (int node = 0; node < nodes.size(); node++) {
      List<String> statements =
          Pattern.compile("(?m)^<n" + node + "> LOG:  (?:statement|execute [^:]*): (.{0,70})")
              .matcher(log)
              .results()
              .map(match -> match.group(1))
              .toList();
      assertThat(statements).isNotEmpty().hasSizeLessThanOrEqualTo((int) (4 * seconds));
      assertThat(connections(node)).isBetween(1L, 6L);
    }
  }

  private long connections(int node) throws Exception {
    return server.count("pg_stat_activity WHERE application_name = 'n" + node + "'");
  }

  private static void remind(MeshNode node, String name, Duration after) {
    get(
        node.client(Lease.CONTRACT)
            .asService()
            .<Done>ask(replyTo -> new Lease.Remind("ann", name, after, false, replyTo)));
  }

  private static List<String> reminded(MeshNode node) {
    return get(node.client(Lease.CONTRACT)
            .asService()
            .<Lease.Log>ask(replyTo -> new Lease.Show("ann", replyTo)))
        .came();
  }

  private static MeshNodeBuilder leases() {
    return MeshNode.builder()
        .hostWith(
            Lease.CONTRACT,
            Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
            (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)));
  }

  private MeshNodeBuilder allFeatures() {
    Inbox inbox = new Inbox("inbox");
    MeshNodeBuilder node =
        leases()
            .host(inbox.contract, inbox::create)
            .host(TopicMesh.NEWS)
            .subscribe(Subscription.fromNow(TopicMesh.NEWS, inbox.contract), TopicMesh::put)
            .host(Workflow.builder("order", Row.class).delay("wait", Duration.ofHours(1)).build());
    for (ServiceContract<Wallet.Command> wallets : WALLETS) {
      node.host(wallets, Wallet.placement(), id -> new Wallet(wallets, id, () -> {}))
          .consume(
              EventConsumer.fromNow("audit-" + wallets.name(), wallets, Wallet.Booked.class),
              (event, clients) -> completedFuture(consumed.incrementAndGet()))
          .view(
              View.of("last-" + wallets.name(), 1, wallets, Row.class)
                  .fold(
                      Wallet.Booked.class,
                      (row, event) -> Optional.of(new Row(event.value().cents()))));
    }
    return node;
  }

  private MeshNode start(MeshNodeBuilder builder, String settings) {
    return start(builder, server.url() + "?ApplicationName=n" + nodes.size(), settings);
  }

  private MeshNode start(MeshNodeBuilder builder, String url, String settings) {
    String text =
        Sql.settings(url)
            + "actormesh { services.default.deadline = 30 s }\n"
            + ("actormesh {" + settings + "}");
    MeshNode node =
        builder
            .config(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .start();
    nodes.add(node);
    return node;
  }
}
