package io.actormesh.durable.acknowledgements;

import static io.actormesh.durable.acknowledgements.Notebooks.EVENTS;
import static io.actormesh.durable.acknowledgements.Notebooks.FUNCTIONS;
import static io.actormesh.durable.acknowledgements.Notebooks.STATE;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.acknowledgements.Notebooks.Write;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a one-way message to a durable entity is acknowledged only after its commit. */
@Tag("full")
class OneWayCommitTest {
  private static final int HOST = 0;
  private static final int GATEWAY = 1;
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static PostgresDatabase database;
  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(database.settings() + "actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) -> {
                  if (index == HOST) {
                    Notebooks.host(node);
                  }
                  List.of(FUNCTIONS, EVENTS, STATE)
                      .forEach(service -> node.expose(Notebooks.contract(service)));
                })
            .start();
    get(client(FUNCTIONS, HOST).tell(new Write("first", "text")));
    database.execute(
        """
        create function refuse() returns trigger language plpgsql as 'begin raise exception ''refused''; end';
        create trigger refuse before insert on event_journal for each row
          when (position('refused' in new.event_payload) > 0) execute function refuse();
        create trigger refuse before insert on durable_state for each row
          when (position('refused' in new.state_payload) > 0) execute function refuse()
        """);
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  static Stream<Arguments> routes() {
    return Stream.of(FUNCTIONS, EVENTS, STATE)
        .flatMap(service -> Stream.of(HOST, GATEWAY).map(node -> Arguments.of(service, node)));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void tellCompletesAfterTheCommit(String service, int node) throws Exception {
    CompletableFuture<Done> told;
    try (Connection lock = Sql.connect(database.url())) {
      holdBackWrites(lock);
      told = client(service, node).tell(new Write(id, "text"));
      await().atMost(30, SECONDS).until(() -> told.isDone() || database.blockedSessions() > 0);
      assertThat(told).isNotDone();
    }
    get(told);
    assertThat(rows(service)).isOne();
  }

  @ParameterizedTest
  @MethodSource("routes")
  void tellFailsIfTheWriteOrTheHandlerFails(String service, int node) {
    MeshFailure refused = failure(client(service, node).tell(new Write(id, "refused")));
    MeshFailure thrown = failure(client(service, node).tell(new Write(id + 2, "throw")));

    // Three consecutive failures would open the journal's circuit breaker.
    get(client(service, node).tell(new Write(id + 3, "text")));

    assertThat(refused.code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    assertThat(refused.started()).isEqualTo(Started.MAYBE);
    assertThat(thrown.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(thrown.started()).isEqualTo(Started.YES);
  }

  @ParameterizedTest
  @ValueSource(ints = {HOST, GATEWAY})
  void rejectionOfADecisionReachesTheSender(int node) {
    assertThat(failure(client(FUNCTIONS, node).tell(new Write(id, "reject"))).code())
        .isEqualTo(FailureCode.REJECTED);
  }

  @Test
  void status202FollowsTheCommit() throws Exception {
    assertThat(post(id, "text")).isEqualTo(202);
    assertThat(rows(FUNCTIONS)).isOne();
    assertThat(post(id, "reject")).isBetween(400, 499);
    assertThat(post(id, "refused")).isEqualTo(520);
  }

  @Test
  void stashedMessageIsAcknowledgedAfterItsOwnCommit() throws Exception {
    ServiceClient<Write> client = client(EVENTS, GATEWAY);
    CompletableFuture<Done> stashed = client.tell(new Write(id, "later"));
    get(client.tell(new Write(id + 2, "text")));
    assertThat(stashed).isNotDone();

    get(client.tell(new Write(id, "text")));
    get(stashed);
    assertThat(rows(EVENTS)).isEqualTo(2);
  }

  @Test
  void stashedMessageFailsWithItsActor() {
    ServiceClient<Write> client = client(EVENTS, HOST);
    CompletableFuture<Done> stashed = client.tell(new Write(id, "later"));
    failure(client.tell(new Write(id, "throw")));

    assertThat(failure(stashed).code()).isEqualTo(FailureCode.SERVICE_FAILED);
  }

  @ParameterizedTest
  @ValueSource(ints = {HOST, GATEWAY})
  void waitingMessageIsStoredAfterItsSenderHasTimedOut(int node) throws Exception {
    ServiceClient<Write> client = client(FUNCTIONS, node);
    try (Connection lock = Sql.connect(database.url())) {
      holdBackWrites(lock);
      var unused = client.tell(new Write(id, "first"));
      awaitBlockedWrite();
      MeshFailure late =
          failure(client.withDeadline(Duration.ofMillis(500)).tell(new Write(id, "second")));
      assertThat(late.code()).isEqualTo(FailureCode.DEADLINE);
      assertThat(late.started()).isNotEqualTo(Started.NO);
    }
    await().atMost(30, SECONDS).until(() -> rows(FUNCTIONS) == 2);
  }

  @Test
  void waitingMessagesShareACommitAndKeepTheirOrder() throws Exception {
    ServiceClient<Write> client = client(FUNCTIONS, HOST);
    List<CompletableFuture<Done>> told;
    try (Connection lock = Sql.connect(database.url())) {
      holdBackWrites(lock);
      var unused = client.tell(new Write(id, "line 1;"));
      awaitBlockedWrite();
      told =
          IntStream.rangeClosed(2, 20)
              .<CompletableFuture<Done>>mapToObj(n -> client.tell(new Write(id, "line " + n + ";")))
              .toList();
      // The host delivers its calls in order.
      failure(client.tell(new Write(id + 2, "reject")));
    }
    told.forEach(Stages::get);

    assertThat(linesInOrder()).isEqualTo(20);
    assertThat(database.count("(select distinct xmin::text from " + table(FUNCTIONS) + ") c"))
        .isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {HOST, GATEWAY})
  void messagesToAnActorRefKeepTheirOrder(int node) {
    var ref = client(FUNCTIONS, node).ref();
    IntStream.rangeClosed(1, 100).forEach(n -> ref.tell(new Write(id, "line " + n + ";")));

    await().atMost(60, SECONDS).until(() -> linesInOrder() == 100);
  }

  private static ServiceClient<Write> client(String service, int node) {
    return mesh.node(node).asService().client(Notebooks.contract(service));
  }

  private static void holdBackWrites(Connection lock) throws SQLException {
    lock.setAutoCommit(false);
    Sql.execute(lock, "lock table event_journal, durable_state in share mode");
  }

  private static void awaitBlockedWrite() {
    await().atMost(30, SECONDS).until(() -> database.blockedSessions() > 0);
  }

  private String table(String service) {
    return (service.equals(STATE) ? "durable_state" : "event_journal")
        + (" where persistence_id = '" + service + "|" + id + "'");
  }

  private long rows(String service) throws SQLException {
    return database.count(table(service));
  }

  private long linesInOrder() throws SQLException {
    return database.count(
        table(FUNCTIONS)
            + " and position(('line ' || sequence_number || ';')::bytea in event_payload) > 0");
  }

  private static int post(String key, String text) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(mesh.node(GATEWAY), "/functions/write"))
            .header("Content-Type", "application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"id\": \"" + key + "\", \"text\": \"" + text + "\"}"))
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
