package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static io.actormesh.test.Stages.succeeds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Diary;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that the hosts of a service use only one database. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class OneDatabaseTest {

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final int KEYS = 20;

  private static final String SETTINGS =
      """
      actormesh {
        profile = dev
        cluster { host = "127.0.0.1", port = 0, profile = fast }
        link.port = 0
        ingress.port = 0
        drain.quiet-period = 100 ms
        state { user = shop, connections = 3 }
        keyed.partitions = 8
        services.diary.deadline = 30 s
      }
      pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
      """;

  private final String mesh = "mesh-" + UUID.randomUUID();
  private final List<Node> nodes = new ArrayList<>();
  private final List<PostgresDatabase> databases = new ArrayList<>();

  /** A node whose admin port is known before it has started. */
  private record Node(int adminPort, CompletableFuture<MeshNode> started) {

    MeshNode running() throws Exception {
      return started.get(90, SECONDS);
    }

    HttpResponse<String> admin(String path) {
      URI uri = URI.create("http://127.0.0.1:" + adminPort + path);
      return get(
          HTTP.sendAsync(
              HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()));
    }

    void awaitAdmin(String path, int status, String... texts) {
      await()
          .atMost(60, SECONDS)
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                HttpResponse<String> response = admin(path);
                assertThat(response.body()).contains(texts).doesNotContain("secret");
                assertThat(response.statusCode()).isEqualTo(status);
              });
    }

    long partitionOwners() throws Exception {
      return running().services().lookup("diary").stream()
          .map(endpoint -> endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
          .flatMap(label -> HeldPartitions.parse(label).stream())
          .filter(partitions -> !partitions.held().isEmpty())
          .count();
    }

    CompletionStage<Integer> append(String key) throws Exception {
      return running()
          .asService()
          .client(Diary.CONTRACT)
          .ask(to -> new Diary.Append(key, "text", to));
    }

    /** Appends to all keys, and verifies that each then has the given number of entries. */
    void appendToAll(int expectedEntries) throws Exception {
      for (int key = 0; key < KEYS; key++) {
        assertThat(get(append("key-" + key))).isEqualTo(expectedEntries);
      }
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.started().thenCompose(MeshNode::kill).exceptionally(any -> null));
    nodes.stream()
        .filter(node -> node.started().isDone() && !node.started().isCompletedExceptionally())
        .forEach(node -> get(get(node.started()).whenTerminated()));
    databases.forEach(PostgresDatabase::close);
  }

  private <D extends PostgresDatabase> D own(D database) {
    databases.add(database);
    return database;
  }

  private Node start(String name, String url, String settings, Node... seeds) throws Exception {
    String seed = seeds.length == 0 ? "" : "127.0.0.1:" + seeds[0].running().clusterPort();
    return start(name, url, settings, seed, diaryHost());
  }

  private static MeshNodeBuilder diaryHost() {
    return MeshNode.builder()
        .host(
            Diary.CONTRACT,
            Diary.placement(),
            key -> new Diary(PersistenceId.ofUniqueId("diary|" + key)));
  }

  private Node start(
      String name, String url, String settings, String seed, MeshNodeBuilder builder) {
    int adminPort = UnusedPorts.next();
    var config =
        ConfigFactory.parseMap(
                Map.of(
                    "actormesh.cluster.name", mesh,
                    "actormesh.admin.port", adminPort,
                    "actormesh.state.url", url))
            .withFallback(ConfigFactory.parseString(SETTINGS + settings))
            .withFallback(ConfigFactory.load());
    CompletionStage<MeshNode> started =
        builder
            .config(config)
            .environment(Map.of("MESH_NODE", name, "MESH_SEEDS", seed))
            .startAsync();
    Node node = new Node(adminPort, started.toCompletableFuture());
    nodes.add(node);
    return node;
  }

  @Test
  void nodeOnACopyFailsWithoutHavingJoined() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    Node first = start("first", production.url(), "");
    first.appendToAll(1);
    PostgresDatabase copy = own(PostgresServer.restore(production));

    Node onCopy = start("on-copy", copy.url(), "actormesh.discovery.join-timeout = 5 s", first);

    assertThatThrownBy(onCopy::running)
        .hasMessageContainingAll(
            "failed to join", copy.url() + " is not the database " + production.url());
    first.appendToAll(2);
  }

  @Test
  void onMariaDbNodesOfACopyAndOfAReadOnlyServerFailWithoutHavingJoined() throws Exception {
    MariaDbServer server = MariaDbServer.start();
    MariaDbServer replica = MariaDbServer.start();
    try {
      String production = server.createDatabase("shop");
      Node first = start("first", production, "");
      first.appendToAll(1);
      String copy = copyOfShop(server, production);
      String readOnly = replica.createDatabase("shop");
      Sql.execute(readOnly, "set global read_only = on");

      String timeout = "actormesh.discovery.join-timeout = 5 s";
      Map.of(
              copy, start("on-copy", copy, timeout, first),
              readOnly, start("read-only", readOnly, timeout, first))
          .forEach(
              (url, stray) ->
                  assertThatThrownBy(stray::running)
                      .hasMessageContainingAll(
                          "failed to join", url + " is not the database " + production));
      Node second = start("second", production.replace("127.0.0.1", "localhost"), "", first);
      await().atMost(60, SECONDS).until(() -> second.partitionOwners() == 2);
      second.appendToAll(2);
    } finally {
      stop();
      server.stop();
      replica.stop();
    }
  }

  private static String copyOfShop(MariaDbServer server, String production) throws SQLException {
    String copy = server.createDatabase("staging");
    for (String table : List.of("event_journal", "snapshot", "actormesh_reminder")) {
      Sql.execute(copy, "create table " + table + " like shop." + table);
      Sql.execute(production, "insert into staging." + table + " select * from " + table);
    }
    return copy;
  }

  @Test
  void nodesOfACopyAndOfAnEmptyDatabaseDoNotJoinAndBlockNoHealthyNode() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    PostgresDatabase empty = own(PostgresDatabase.create());
    Node first = start("first", production.url(), "");
    first.appendToAll(1);
    PostgresDatabase copy = own(PostgresServer.restore(production));
    long copiedEvents = copy.count("event_journal");

    Node onCopy;
    Node onEmpty;
    try (CapturedLogs log = CapturedLogs.root().start()) {
      String timeout = "actormesh.discovery.join-timeout = 25 s";
      onCopy = start("on-copy", copy.url() + "?password=secret", timeout, first);
      onEmpty = start("on-empty", empty.url(), timeout, first);
      log.awaitMessage(copy.url() + " is not the database " + production.url());
    }
    onCopy.awaitAdmin("/health/ready", 503, copy.url(), production.url(), "MESH_STATE_URL");
    onEmpty.awaitAdmin("/health/ready", 503, empty.url(), production.url());
    awaitOnlyMember(first);
    first.appendToAll(2);

    String otherUrl = production.url().replace("127.0.0.1", "localhost");
    Node second = start("second", otherUrl, "", first);
    await().atMost(60, SECONDS).until(() -> second.partitionOwners() == 2);
    second.appendToAll(3);
    assertThat(first.admin("/health/ready").statusCode()).isEqualTo(200);
    first.awaitAdmin("/mesh/v1/check", 200, copy.url(), empty.url(), production.url());

    get(first.running().drain());
    assertThatThrownBy(onCopy::running).hasMessageContaining("is not the database");
    assertThatThrownBy(onEmpty::running).hasMessageContaining("is not the database");
    second.appendToAll(4);
    assertThat(copy.count("event_journal")).isEqualTo(copiedEvents);
    assertThat(empty.count("pg_tables where schemaname = 'public'")).isZero();
  }

  @Test
  void nodeWaitsForItsDatabaseAndNeedsNoDdlRightsOrNewTables() throws Exception {
    PostgresDatabase database = own(PostgresDatabase.create());
    String user = database.name() + "_writer";
    try (var script = Cart.class.getResourceAsStream("format-1-postgresql.sql")) {
      database.execute(new String(requireNonNull(script).readAllBytes(), UTF_8));
    }
    database.execute(
        """
        create user @user;
        revoke create on schema public from public;
        grant select, insert, update, delete on all tables in schema public to @user;
        grant usage on all sequences in schema public to @user
        """
            .replace("@user", user));
    String settings = "actormesh.state { create-tables = off, user = " + user + " }";

    Node first = start("first", database.url(), settings);
    first.appendToAll(1);
    String late = "\nactormesh.state.user = " + user + "_late";
    Node second = start("second", database.url(), settings + late, first);
    second.awaitAdmin("/health/ready", 503, "Failed to access the state database");
    assertThat(first.partitionOwners()).isOne();

    database.execute("create user " + user + "_late in role " + user);

    await().atMost(60, SECONDS).until(() -> second.partitionOwners() == 2);
    second.appendToAll(2);
    second.awaitAdmin("/health/ready", 200, "ready");
  }

  @Test
  void hostsWaitForTheEndOfAnOutageAndAWrongSecondOneStaysUnready() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    PostgresDatabase other = own(PostgresDatabase.create());
    String user = production.name() + "_late";
    String settings = "actormesh.state.user = " + user;
    int port = UnusedPorts.next();
    Node right = start("right", production.url(), settings + "\nactormesh.cluster.port = " + port);
    right.awaitAdmin("/health/ready", 503, "Failed to access the state database");
    Node wrong = start("wrong", other.url(), settings + "r", "127.0.0.1:" + port, diaryHost());
    wrong.awaitAdmin("/health/ready", 503, "Failed to access the state database");
    assertThat(wrong.started()).isNotDone();
    // The database may hold the only copy of the access rules.
    assertThat(right.started()).isNotDone();

    production.execute("create user " + user + " superuser");
    right.awaitAdmin("/health/ready", 200, "ready");
    right.appendToAll(1);
    production.execute("create user " + user + "r superuser");

    wrong.awaitAdmin("/health/ready", 503, "is not the database", "MESH_STATE_URL");
    assertThat(wrong.started()).isNotDone();
    right.appendToAll(2);
    assertThat(other.count("pg_tables where schemaname = 'public'")).isZero();
  }

  @Test
  void nodeWithAnEmptyDatabaseIsRejectedAfterTheOnlyHostHasCrashed() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    PostgresDatabase empty = own(PostgresDatabase.create());
    Node gateway = start("gateway", production.url(), "", "", MeshNode.builder());
    Node host = start("host", production.url(), "", gateway);
    host.appendToAll(1);
    // Without a writable database, the host cannot take part in a comparison.
    empty.execute("alter database " + production.name() + " allow_connections false");
    empty.execute(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = '"
            + production.name()
            + "'");
    host.awaitAdmin("/health/ready", 200, "Failed to access the state database");
    Node onEmpty = start("on-empty", empty.url(), "", gateway);
    onEmpty.awaitAdmin("/health/ready", 503, "node host does not respond or cannot write");

    get(host.running().kill());

    onEmpty.awaitAdmin("/health/ready", 503, "in which node host stored diary");
    assertThat(empty.count("pg_tables where schemaname = 'public'")).isZero();
  }

  @Test
  void meshWithoutAHostAcceptsABackupAndNeedsASettingForAnEmptyDatabase(@TempDir Path directory)
      throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    PostgresDatabase empty = own(PostgresDatabase.create());
    Node gateway = start("gateway", production.url(), "", "", MeshNode.builder());
    Node host = start("host", production.url(), "", gateway);
    host.appendToAll(1);
    PostgresDatabase backup = own(PostgresServer.restore(production));
    leave(host, gateway);

    Node embedded =
        start("embedded", "", "actormesh.state.directory = \"" + directory + "\"", gateway);
    assertThatThrownBy(embedded::running).hasMessageContaining("in which this mesh stores diary");
    awaitOnlyMember(gateway);

    Node onEmpty = start("on-empty", empty.url(), "", gateway);
    onEmpty.awaitAdmin("/health/ready", 503, "in which this mesh stores diary", production.url());
    Matcher id =
        Pattern.compile("replaces = \\W+(\\w+)").matcher(onEmpty.admin("/health/ready").body());
    assertThat(id.find()).isTrue();
    assertThat(empty.count("pg_tables where schemaname = 'public'")).isZero();

    Node restored = start("restored", backup.url(), "", gateway);
    restored.appendToAll(2);
    assertThatThrownBy(onEmpty::running).hasMessageContaining("is not the database");
    leave(restored, gateway);

    String replaces = "actormesh.state.replaces = \"" + id.group(1) + "\"";
    start("fresh", empty.url(), replaces, gateway).appendToAll(1);
  }

  private static void leave(Node node, Node observer) throws Exception {
    get(node.running().drain());
    awaitOnlyMember(observer);
  }

  private static void awaitOnlyMember(Node observer) throws Exception {
    Cluster cluster = Cluster.get(observer.running().system());
    await().atMost(60, SECONDS).until(() -> cluster.state().members().size() == 1);
  }

  @Test
  void nodeWhoseDatabaseIsReplacedStopsUsingItAndResumesWhenItReturns() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    PostgresDatabase other = own(PostgresDatabase.create());
    PostgresDatabase admin = own(PostgresDatabase.create());
    Node node = start("only", production.url(), "");
    node.appendToAll(1);

    swap(admin, production, other);

    node.awaitAdmin("/health/ready", 503, "has been replaced");
    assertThat(succeeds(node.append("unused"))).isFalse();
    assertThat(production.count("pg_tables where schemaname = 'public'")).isZero();

    swap(admin, production, other);

    node.awaitAdmin("/health/ready", 200, "ready");
    await().atMost(60, SECONDS).until(() -> succeeds(node.append("probe")));
    node.appendToAll(2);
  }

  @Test
  void runningNodeThatFindsAnotherDatabaseLeavesItsKeysToTheOthers() throws Exception {
    PostgresDatabase production = own(PostgresDatabase.create());
    production.execute("create schema staging; create user " + production.name() + " superuser");
    String user = "actormesh.state.user = " + production.name();
    Node first = start("first", production.url(), user);
    Node second = start("second", production.url(), "", first);
    second.appendToAll(1);

    production.execute("alter user " + production.name() + " set search_path = staging");
    production.execute(
        "select pg_terminate_backend(pid) from pg_stat_activity where usename = current_database()");

    first.running().whenTerminated().toCompletableFuture().get(90, SECONDS);
    second.appendToAll(2);
    assertThat(production.count("pg_tables where schemaname = 'staging'")).isZero();
  }

  @Test
  void developmentNodesWithSeparateH2DatabasesStartWithAWarning() throws Exception {
    Node first = start("first", "jdbc:h2:mem:first-" + mesh, "");
    Node second = start("second", "jdbc:h2:mem:second-" + mesh, "", first);

    second.appendToAll(1);
    second.awaitAdmin("/health/ready", 200, "loses its state when it moves");
  }

  /** Exchanges the databases behind two URLs, as a change of a DNS record would. */
  private static void swap(PostgresDatabase admin, PostgresDatabase a, PostgresDatabase b)
      throws SQLException {
    for (PostgresDatabase database : List.of(a, b)) {
      admin.execute("alter database " + database.name() + " allow_connections false");
      admin.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = '"
              + database.name()
              + "'");
    }
    admin.execute(
        """
        alter database @a rename to @a_swap;
        alter database @b rename to @a;
        alter database @a_swap rename to @b;
        alter database @a allow_connections true;
        alter database @b allow_connections true
        """
            .replace("@a", a.name())
            .replace("@b", b.name()));
  }
}
