package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.actormesh.fixtures.Partitions;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.netty.channel.epoll.Epoll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which threads a write uses, and whom the application's code can delay on them. */
@Tag("full")
class WriteThreadsTest {

  private static final String URL =
      "jdbc:h2:mem:write-threads;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  private static final int MIN_WRITES = 100;
  private static final int MAX_WRITES = 20_000;

  private static final Map<String, Gate> GATES = new ConcurrentHashMap<>();

  private static MeshCluster mesh;

  sealed interface Command {}

  record Add(String id, ActorRef<Long> replyTo) implements Command {}

  record Added(String id) {
    Added {
      pass("constructor " + id);
    }

    @Override
    public String id() {
      pass("serializer " + id);
      return id;
    }
  }

  private record Gate(CompletableFuture<String> blockedThread, CompletableFuture<Void> open) {}

  private static final class Counter extends EventSourcedBehavior<Command, Added, Long> {
    Counter(String id) {
      super(PersistenceId.of("behavior", id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Command, Added, Long> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Add.class, add -> Effect().persist(decide(add)).thenReply(add.replyTo(), n -> n))
          .build();
    }

    @Override
    public EventHandler<Long, Added> eventHandler() {
      return (count, added) -> count + 1;
    }
  }

  @BeforeAll
  static void start() throws SQLException {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                Sql.settings(URL)
                    + """
                actormesh.services {
                  functions.deadline = 2 m
                  behavior.deadline = 2 m
                  pooled { deadline = 2 m, execution = dispatcher }
                }
                """)
            .each(
                (node, index) ->
                    node.host(functions("functions"), Placement.keyed("id"))
                        .host(functions("pooled"), Placement.keyed("id"))
                        .host(
                            contract("behavior"),
                            Placement.keyed("id").storing(Added.class),
                            Counter::new)
                        .expose(contract("functions"))
                        .expose(contract("pooled")))
            .start();
    for (String service : List.of("functions", "pooled", "behavior")) {
      Partitions.awaitBalanced(mesh, service, 2);
    }
    Sql.execute(
        URL,
        "create trigger observe before insert on event_journal for each row call '"
            + ThreadChanges.OnInsert.class.getName()
            + "'");
  }

  @AfterAll
  static void stop() throws SQLException {
    if (mesh != null) {
      mesh.close();
    }
    Sql.execute(URL, "shutdown");
  }

  @AfterEach
  void openGates() {
    GATES.values().forEach(gate -> gate.open().complete(null));
    GATES.clear();
  }

  /** A remote write also crosses the network twice, and may change the event loop twice. */
  @Test
  void writeOnTheServicePoolChangesThreadsFourTimesOnTheNodeOfItsEntity() throws Exception {
    String id = keyOn(mesh.node(0), "pooled");

    assertThat(countChanges(mesh.node(0), "pooled", id, 4)).isEqualTo(4);
    assertThat(countChanges(mesh.node(1), "pooled", id, 8)).isBetween(5L, 8L);
  }

  @Test
  void writeWithTheDefaultsChangesThreadsAtMostFourTimesOrSevenIfRemote() throws Exception {
    assumeTrue(Epoll.isAvailable(), "Handlers run on the event loops only with epoll");
    String id = keyOn(mesh.node(0), "functions");

    assertThat(countChanges(mesh.node(0), "functions", id, 4)).isBetween(2L, 4L);
    assertThat(countChanges(mesh.node(1), "functions", id, 7)).isBetween(4L, 7L);
  }

  @ParameterizedTest
  @CsvSource({
    "functions, handler",
    "functions, serializer",
    "behavior, handler",
    "behavior, serializer"
  })
  void blockedCodeDelaysOnlyItsOwnEntity(String service, String code) {
    String id = keyOn(mesh.node(0), service);
    Gate gate = close(code + " " + id);

    CompletionStage<Long> blocked = add(service, id);

    assertOthersWriteWhileBlocked(gate);
    assertThat(get(blocked)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"functions", "behavior"})
  void blockedDeserializerDelaysOnlyItsOwnRecovery(String service) {
    String id = keyOn(mesh.node(0), service);
    get(add(service, id));
    get(mesh.entities(service).passivate(id));
    Gate gate = close("constructor " + id);

    CompletionStage<Long> blocked = add(service, id);

    assertOthersWriteWhileBlocked(gate);
    assertThat(get(blocked)).isEqualTo(2);
  }

  private static void assertOthersWriteWhileBlocked(Gate gate) {
    assertThat(get(gate.blockedThread())).doesNotStartWith("db-");
    for (String service : List.of("functions", "behavior")) {
      assertThat(get(add(service, keyOn(mesh.node(0), service)))).isEqualTo(1);
    }
    gate.open().complete(null);
  }

  /** Repeats a write, and continues while background work may still hide the expected count. */
  private static long countChanges(MeshNode node, String service, String id, int expected)
      throws Exception {
    URI uri = mesh.uri(node, "/" + service + "/add");
    ThreadChanges changes = new ThreadChanges();
    try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
      var responses = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      for (int i = 0; i < MIN_WRITES || (changes.count() > expected && i < MAX_WRITES); i++) {
        changes.observe(() -> post(socket, responses, uri.getPath(), id));
      }
    }
    return changes.count();
  }

  /** Sends a request without an HTTP client, whose threads would be counted. */
  private static List<String> post(Socket socket, BufferedReader responses, String path, String id)
      throws IOException {
    String body = "{\"id\":\"" + id + "\"}";
    String request =
        ("POST " + path + " HTTP/1.1\r\n")
            + "Host: localhost\r\nContent-Type: application/json\r\n"
            + ("Content-Length: " + body.length() + "\r\n\r\n" + body);
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    List<String> head = new ArrayList<>();
    long length = 0;
    for (String line = responses.readLine(); !line.isEmpty(); line = responses.readLine()) {
      head.add(line);
      if (line.regionMatches(true, 0, "content-length:", 0, 15)) {
        length = Long.parseLong(line.substring(15).strip());
      }
    }
    assertThat(head.get(0)).contains(" 200 ");
    assertThat(responses.skip(length)).isEqualTo(length);
    return head;
  }

  private static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  private static DurableEntity<Command, Added, Long> functions(String service) {
    return DurableEntity.builder(contract(service), Added.class, Long.class)
        .emptyState(id -> 0L)
        .fold((count, added) -> count + 1)
        .on(Add.class, Add::replyTo, (count, add) -> persist(decide(add), next -> next))
        .build();
  }

  private static Added decide(Add add) {
    pass("handler " + add.id());
    return new Added(add.id());
  }

  private static CompletionStage<Long> add(String service, String id) {
    return mesh.node(0).asService().client(contract(service)).ask(replyTo -> new Add(id, replyTo));
  }

  /** Returns a new key that the node holds. */
  private static String keyOn(MeshNode node, String service) {
    return Stream.generate(() -> UUID.randomUUID().toString())
        .filter(id -> holds(node, contract(service), id))
        .findFirst()
        .orElseThrow();
  }

  private static boolean holds(MeshNode node, ServiceContract<Command> contract, String id) {
    Command add = new Add(id, node.system().ignoreRef());
    return node.asService()
        .client(contract)
        .explain(contract.operationOf(add), add, CallOptions.DEFAULT)
        .route()
        .picked()
        .startsWith(node.name() + "/");
  }

  private static Gate close(String name) {
    Gate gate = new Gate(new CompletableFuture<>(), new CompletableFuture<>());
    GATES.put(name, gate);
    return gate;
  }

  private static void pass(String name) {
    Gate gate = GATES.get(name);
    if (gate != null) {
      gate.blockedThread().complete(Thread.currentThread().getName());
      gate.open().join();
    }
  }
}
