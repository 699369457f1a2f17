package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Account.Balance;
import io.actormesh.testkit.Account.Break;
import io.actormesh.testkit.Account.Note;
import io.actormesh.testkit.Account.Pay;
import io.actormesh.testkit.Account.Ponder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests a keyed service. Nodes 0 to 2 host its entities, and node 3 only calls it. The tests that
 * remove a node run last, because the others need partitions that do not move.
 */
@MeshTest(
    nodes = 4,
    config =
        """
        actormesh {
          services.account { deadline = 20 s }
          keyed { idle-after = 3 s, calls-per-key = 4 }
        }
        """)
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KeyedPlacementTest {

  private static final int CALLER = 3;

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index != CALLER) {
      node.host(
              Account.CONTRACT,
              Placement.keyed("account"),
              account -> Account.create(account, index))
          .expose(Account.CONTRACT, http -> http.post("/accounts/{account}/payments", Pay.class));
    }
  }

  @BeforeEach
  void awaitService(MeshCluster mesh) {
    mesh.awaitVisible("account", 3);
  }

  @BeforeAll
  static void awaitEvenPartitions(MeshCluster mesh) {
    // A new node receives its share of the 64 partitions gradually, and each move restarts
    // entities. On a busy machine, each of up to 42 moves is followed by a pause of 2 s.
    await()
        .atMost(150, SECONDS)
        .untilAsserted(
            () ->
                assertThat(mesh.node(CALLER).services().lookup("account"))
                    .map(
                        endpoint ->
                            HeldPartitions.parse(
                                    endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
                                .map(partitions -> partitions.held().cardinality())
                                .orElse(0))
                    .containsExactlyInAnyOrder(21, 21, 22));
  }

  private static ServiceClient<Account.Command> caller(MeshCluster mesh) {
    return mesh.node(CALLER).asService().client(Account.CONTRACT);
  }

  private static CompletionStage<Balance> pay(
      ServiceClient<Account.Command> client, String account) {
    return client.ask(replyTo -> new Pay(account, 1, replyTo));
  }

  private static Balance payAndWait(ServiceClient<Account.Command> client, String account)
      throws Exception {
    return pay(client, account).toCompletableFuture().get(25, SECONDS);
  }

  private static MeshFailure failure(CompletionStage<?> call) throws Exception {
    try {
      Object reply = call.toCompletableFuture().get(25, SECONDS);
      throw new AssertionError("Expected a failure, but got " + reply);
    } catch (ExecutionException failed) {
      return (MeshFailure) requireNonNull(failed.getCause());
    }
  }

  @Test
  void eachKeyHasOneActorAndKeysAreSpreadOverNodes(MeshCluster mesh) throws Exception {
    List<Balance> balances = new ArrayList<>();
    for (MeshNode node : mesh.nodes()) {
      for (int i = 0; i < 40; i++) {
        balances.add(payAndWait(node.asService().client(Account.CONTRACT), "shared-" + i));
      }
    }

    Map<Integer, List<Integer>> sums =
        balances.stream()
            .collect(groupingBy(Balance::incarnation, mapping(Balance::sum, toList())));
    assertThat(sums.values()).allMatch(List.of(1, 2, 3, 4)::containsAll);
    assertThat(sums.values()).filteredOn(List.of(1, 2, 3, 4)::equals).hasSizeGreaterThan(20);
    assertThat(balances).extracting(Balance::place).contains(0, 1, 2);
    Account.assertNoOverlap();
  }

  @Test
  void explainReportsNodeAndPartitionOfKey(MeshCluster mesh) throws Exception {
    int index = payAndWait(caller(mesh), "asked").place();
    Pay message = new Pay("asked", 1, mesh.node(CALLER).system().ignoreRef());

    Explanation route = caller(mesh).explain(message).route();

    assertThat(route.picked()).isEqualTo("node-" + index + "/0");
    assertThat(route.rule()).startsWith("account asked is in partition ").contains(" of 64");
    assertThat(route.candidates())
        .filteredOn(candidate -> !candidate.endpoint().equals(route.picked()))
        .extracting(Explanation.Candidate::excluded)
        .containsOnly("does not hold the key's partition");
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void drainMovesKeysWithoutFailedCallsOrDuplicateActors(MeshCluster mesh) throws Exception {
    AtomicBoolean stopped = new AtomicBoolean();
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    AtomicInteger[] counts = new AtomicInteger[50];
    Queue<Integer> keysOnDrainedNode = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    for (int i = 0; i < counts.length; i++) {
      counts[i] = new AtomicInteger();
      Balance first = payAndWait(caller(mesh), "moving-" + i);
      if (first.place() == 1) {
        keysOnDrainedNode.add(i);
      }
      loops.add(load(caller(mesh), "moving-" + i, counts[i], failures, stopped));
    }
    assertThat(keysOnDrainedNode).isNotEmpty();

    mesh.drain(mesh.node(1));

    List<Integer> before = IntStream.range(0, 50).map(i -> counts[i].get()).boxed().toList();
    await()
        .atMost(20, SECONDS)
        .until(() -> IntStream.range(0, 50).allMatch(i -> counts[i].get() > before.get(i)));
    stopped.set(true);
    CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new)).get(25, SECONDS);
    assertThat(failures).isEmpty();
    for (int moved : keysOnDrainedNode) {
      assertThat(payAndWait(caller(mesh), "moving-" + moved).place()).isNotEqualTo(1);
    }
    Account.assertNoOverlap();
  }

  private static CompletableFuture<Void> load(
      ServiceClient<Account.Command> client,
      String account,
      AtomicInteger count,
      Queue<Throwable> failures,
      AtomicBoolean stopped) {
    return pay(client, account)
        .handle(
            (balance, failure) -> {
              boolean failed = failure != null && failures.add(failure);
              count.incrementAndGet();
              return failed || stopped.get()
                  ? CompletableFuture.<Void>completedFuture(null)
                  : load(client, account, count, failures, stopped);
            })
        .thenCompose(next -> next)
        .toCompletableFuture();
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void keysOfANodeThatCrashedAreServedByTheOthers(MeshCluster mesh) throws Exception {
    List<Balance> lost = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      Balance balance = payAndWait(caller(mesh), "crash-" + i);
      if (balance.place() == 0) {
        lost.add(balance);
      }
    }
    mesh.kill(mesh.node(0));
    lost.forEach(each -> Account.markCrashed(each.account(), each.incarnation()));
    // Wait until the crash is detected. A call that is sent earlier fails, because it may have run
    // on the crashed node.
    mesh.awaitVisible("account", 2);

    assertThat(lost).isNotEmpty();
    for (Balance each : lost) {
      Balance next = payAndWait(caller(mesh), each.account());
      assertThat(next.place()).isNotZero();
      assertThat(next.incarnation()).isNotEqualTo(each.incarnation());
    }
  }

  @Test
  void keyWithInvalidCharacterIsBadRequest(MeshCluster mesh) throws Exception {
    assertThat(failure(pay(caller(mesh), "a\0b")))
        .hasMessageContaining("account contains the invalid character U+0000");
    assertThat(failure(pay(caller(mesh), "a\uD800")))
        .hasMessageContaining("account contains the invalid character U+D800");
    assertThat(post(mesh.uri(mesh.node(2), "/accounts/a%00/payments")).statusCode()).isEqualTo(400);

    assertThat(payAndWait(caller(mesh), "a?😀").account()).isEqualTo("a?😀");
  }

  @Test
  void aMissingOrOverlongKeyIsABadRequestForCallersAndOverHttp(MeshCluster mesh) throws Exception {
    MeshFailure missing = failure(pay(caller(mesh), ""));
    MeshFailure tooLong = failure(pay(caller(mesh), "x".repeat(201)));
    assertThat(List.of(missing, tooLong))
        .allMatch(each -> each.code() == FailureCode.BAD_REQUEST && each.started() == Started.NO);
    assertThat(missing).hasMessageContaining("account is missing");
    assertThat(tooLong).hasMessageContaining("201 characters (expected: at most 200)");

    URI path = mesh.uri(mesh.node(2), "/accounts/" + "x".repeat(201) + "/payments");
    HttpResponse<String> rejected = post(path);
    assertThat(rejected.statusCode()).isEqualTo(400);
    assertThat(rejected.body()).contains("MESH-BAD-REQUEST", "201 characters");
    HttpResponse<String> accepted = post(mesh.uri(mesh.node(2), "/accounts/ann/payments"));
    assertThat(accepted.statusCode()).isEqualTo(200);
    assertThat(accepted.body()).contains("\"account\":\"ann\"", "\"sum\":1");
  }

  private static HttpResponse<String> post(URI uri) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"amount\":1}"))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void failedEntityIsReplacedWithoutAffectingOthers(MeshCluster mesh) throws Exception {
    ServiceClient<Account.Command> client = caller(mesh);
    Balance fine = payAndWait(client, "fine");
    Balance broken = payAndWait(client, "broken");

    MeshFailure failure = failure(client.<Balance>ask(r -> new Break("broken", r)));

    assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(failure).hasMessageContaining("account broken is broken");
    assertThat(payAndWait(client, "broken").incarnation()).isNotEqualTo(broken.incarnation());
    assertThat(payAndWait(client, "fine"))
        .isEqualTo(new Balance("fine", 2, fine.place(), fine.incarnation()));
  }

  @Test
  void pendingCallsAreLimitedPerKey(MeshCluster mesh) throws Exception {
    ServiceClient<Account.Command> client = caller(mesh).withDeadline(Duration.ofSeconds(4));
    List<CompletionStage<Balance>> stuck = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      stuck.add(client.ask(replyTo -> new Ponder("busy", replyTo)));
    }

    MeshFailure rejected =
        failure(
            caller(mesh)
                .withDeadline(Duration.ofSeconds(1))
                .<Balance>ask(replyTo -> new Ponder("busy", replyTo)));

    assertThat(rejected.code()).isEqualTo(FailureCode.QUEUE_FULL);
    assertThat(rejected)
        .hasMessageContainingAll("4 pending calls", "account busy", "keyed.calls-per-key");
    assertThat(payAndWait(client, "other").sum()).isEqualTo(1);
    assertThat(failure(stuck.get(0)).code()).isEqualTo(FailureCode.DEADLINE);
  }

  @Test
  void oneWayMessagesAreDeliveredAndIdleEntitiesArePassivated(MeshCluster mesh) throws Exception {
    ServiceClient<Account.Command> client = caller(mesh);
    client.tell(new Note("noted", 5)).toCompletableFuture().get(25, SECONDS);
    Balance balance = payAndWait(client, "noted");
    assertThat(balance.sum()).isEqualTo(6);

    await().atMost(20, SECONDS).until(() -> Account.runningCount() == 0);

    assertThat(payAndWait(client, "noted").incarnation()).isNotEqualTo(balance.incarnation());
  }
}
