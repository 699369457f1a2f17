package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.PostgresDatabase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that no process forms a second mesh for a service on one database. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
class OneMeshPerServiceTest {

  private static final String ARBITER = "cluster.arbiter = postgresql";

  record Sweep() {}

  record OtherSweep() {}

  private final List<CompletableFuture<MeshNode>> nodes = new CopyOnWriteArrayList<>();
  private PostgresDatabase database;

  @BeforeEach
  void createDatabase() throws Exception {
    database = PostgresDatabase.create();
  }

  @AfterEach
  void stop() {
    killAll();
    database.close();
  }

  private void killAll() {
    nodes.forEach(node -> get(node.thenCompose(MeshNode::kill).handle((done, failure) -> true)));
    nodes.clear();
  }

  @Test
  void secondMeshFailsUntilTheFirstHasStopped() {
    MeshNode first = get(start(diaries("diary"), ""));
    assertThat(append(first)).isEqualTo(1);

    assertThatThrownBy(() -> get(start(diaries("diary"), "cluster.name = laptop")))
        .hasMessageContainingAll(
            "already runs diary", "127.0.0.1:" + first.clusterPort(), database.url());

    get(first.drain());
    assertThat(append(get(start(diaries("diary"), "")))).isEqualTo(2);
  }

  @Tag("full")
  @Test
  void applicationsWithOtherServicesShareTheDatabase() {
    get(start(withSweeper(diaries("diary"), Sweep.class), ARBITER));

    assertThat(get(start(withSweeper(diaries("notes"), OtherSweep.class), "")).ready()).isTrue();
    assertThat(get(start(diaries("letters"), ARBITER + ", cluster.name = post")).ready()).isTrue();
  }

  @Tag("full")
  @Test
  void singletonOfAMeshWithAnArbiterIsProtectedWithoutAnyEntities() throws Exception {
    get(start(withSweeper(MeshNode.builder(), Sweep.class), ARBITER));

    for (String settings : List.of("", ARBITER + ", cluster.name = renamed")) {
      assertThatThrownBy(() -> get(start(withSweeper(MeshNode.builder(), Sweep.class), settings)))
          .hasMessageContainingAll("already runs sweeper", "MESH_ARBITER");
    }
    assertThat(database.count("pg_tables where tablename = 'actormesh_reminder'")).isZero();
  }

  @Tag("full")
  @Test
  void announcementOfACrashedProcessExpires() throws Exception {
    get(get(start(diaries("diary"), "")).drain());
    database.execute(
        "UPDATE actormesh_reminder SET due = extract(epoch FROM now()) * 1000,"
            + " message = convert_to(replace(encode(message, 'escape'), 'STOPPED', 'RUNNING'), 'UTF8')"
            + " WHERE actor_key = 'announcement'");
    assertThat(database.count("actormesh_reminder where position('RUNNING' in message) > 0"))
        .isOne();

    assertThat(append(get(start(diaries("diary"), "")))).isEqualTo(1);
  }

  @Tag("full")
  @Test
  void oneOfSeveralConcurrentFoundersStarts() {
    get(get(start(diaries("diary"), "")).drain());

    List<CompletableFuture<MeshNode>> founders =
        IntStream.range(0, 3)
            .mapToObj(number -> start(diaries("diary"), "cluster.name = m" + number))
            .toList();

    await().atMost(90, SECONDS).until(() -> founders.stream().allMatch(CompletableFuture::isDone));
    assertThat(founders).filteredOn(founder -> !founder.isCompletedExceptionally()).hasSize(1);
  }

  @Tag("full")
  @Test
  void atMostOneOfSeveralFoundersOnADatabaseWithoutTablesKeepsRunning() {
    List<CompletableFuture<?>> ends =
        IntStream.range(0, 3)
            .<CompletableFuture<?>>mapToObj(
                number ->
                    start(diaries("diary"), "cluster.name = m" + number)
                        .thenCompose(MeshNode::whenTerminated))
            .toList();

    await()
        .atMost(90, SECONDS)
        .untilAsserted(
            () -> assertThat(ends).filteredOn(CompletableFuture::isDone).hasSizeGreaterThan(1));
  }

  @Tag("full")
  @Test
  void meshThatHasFormedWithoutItsDatabaseCommitsNothingAndStopsWhenItFindsTheOtherMesh()
      throws Exception {
    MeshNode first = get(start(diaries("diary"), ""));
    assertThat(append(first)).isEqualTo(1);
    String user = database.name() + "_rejected";
    MeshNode laptop =
        get(start(diaries("diary"), "policies.directory = none, state.user = " + user));

    try (CapturedLogs log = CapturedLogs.root().start()) {
      database.execute("create user " + user + " superuser");
      // The log also has the messages of concurrent tests.
      String reason = "already runs diary on the database " + database.url() + ".";
      ServiceClient<Diary.Command> client = laptop.asService().client(Diary.CONTRACT);
      await()
          .atMost(90, SECONDS)
          .until(
              () -> {
                var unused = client.<Integer>ask(to -> new Diary.Append("bob", "text", to));
                return log.messages().stream()
                    .anyMatch(line -> line.contains("is shutting down") && line.contains(reason));
              });
      log.awaitMessage("is shutting down because", reason);
    }

    get(laptop.whenTerminated());
    assertThat(database.count("event_journal where persistence_id = 'diary|bob'")).isZero();
    assertThat(append(first)).isEqualTo(2);
  }

  @Tag("full")
  @Test
  void secondMeshFailsOnMariaDb() throws Exception {
    MariaDbServer server = MariaDbServer.start();
    try {
      String settings = "state { user = root, url = \"" + server.createDatabase("shop") + "\" }";
      assertThat(append(get(start(diaries("diary"), settings)))).isEqualTo(1);

      assertThatThrownBy(() -> get(start(diaries("diary"), settings)))
          .hasMessageContaining("already runs diary");
    } finally {
      killAll();
      server.stop();
    }
  }

  private static MeshNodeBuilder diaries(String name) {
    return MeshNode.builder()
        .host(
            Diary.contract(name), Diary.placement(), key -> new Diary(PersistenceId.of(name, key)));
  }

  private static <C> MeshNodeBuilder withSweeper(MeshNodeBuilder node, Class<C> protocol) {
    return node.host(
        ServiceContract.of("sweeper", protocol), Placement.single(), Behaviors::ignore);
  }

  private CompletableFuture<MeshNode> start(MeshNodeBuilder builder, String settings) {
    String text =
        database.settings()
            + "actormesh { state.connections = 2, keyed.partitions = 4, services.diary.deadline = 30 s }\n"
            + ("actormesh { drain.quiet-period = 100 ms, " + settings + " }");
    CompletableFuture<MeshNode> node =
        builder
            .config(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .startAsync()
            .toCompletableFuture();
    nodes.add(node);
    return node;
  }

  private static int append(MeshNode node) {
    return get(
        node.asService()
            .client(Diary.CONTRACT)
            .<Integer>ask(replyTo -> new Diary.Append("ann", "text", replyTo)));
  }
}
