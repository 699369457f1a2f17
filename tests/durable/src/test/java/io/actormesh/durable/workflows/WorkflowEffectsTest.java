package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.RUNNING;
import static io.actormesh.test.Stages.get;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a step with an effect never ends without its {@code giveUpAfter} action. The state of
 * an instance is the script of its action: attempts are separated by semicolons, and the last one
 * repeats.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkflowEffectsTest {

  record Script(String text) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final ServiceContract<Counters.Command> STOCK = Counters.contract("stock");
  private static final Topic<Script> NEWS = Topic.of("news", Script.class);

  private final Map<String, AtomicInteger> attempts = new ConcurrentHashMap<>();
  private final Set<String> settled = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> lateResult = new CompletableFuture<>();
  private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
  private final Workflow<Script> plain = builder("plain").build();
  private final Workflow<Script> limited =
      builder("limited")
          .giveUpAfter(Duration.ofDays(1), (script, run) -> completedFuture(settled.add(run.id())))
          .build();
  private final Workflow<Script> hasty =
      builder("hasty").stepTimeout(Duration.ofSeconds(1)).build();

  private HttpServer partner;
  private MeshCluster mesh;

  private WorkflowBuilder<Script> builder(String name) {
    return Workflow.builder(name, Script.class).step("charge", this::perform);
  }

  @BeforeAll
  void start() throws IOException {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext("/", WorkflowEffectsTest::answer);
    partner.start();
    String address = "127.0.0.1:" + partner.getAddress().getPort();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.services.default.deadline = 30 s
                actormesh.external.partner { deadline = 30 s, endpoints = [{ address = "%s" }] }
                """
                    .formatted(address))
            .each(
                (node, index) -> {
                  Counters.host(node, STOCK);
                  node.host(plain).host(limited).host(hasty).host(NEWS);
                })
            .start();
  }

  @AfterAll
  void stop() {
    partner.stop(0);
    if (mesh != null) {
      mesh.close();
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(
        Integer.parseInt(exchange.getRequestURI().getPath(), 1, 4, 10), -1);
    exchange.close();
  }

  private CompletionStage<?> perform(Script script, StepContext run) {
    List<String> all = List.of(script.text().split("; ", -1));
    int attempt = attemptsOf(run.id()).getAndIncrement();
    CompletionStage<?> result = completedFuture(true);
    for (String word : all.get(Math.min(attempt, all.size() - 1)).split(" ", -1)) {
      result =
          result.thenCompose(
              previous -> {
                // The action does not wait for a call that starts with &.
                CompletionStage<?> call = call(word.replace("&", ""), run);
                return word.startsWith("&") ? completedFuture(true) : call.thenApply(any -> true);
              });
    }
    return result;
  }

  private CompletionStage<?> call(String word, StepContext run) {
    String[] parts = word.split(":", -1);
    String path = "/" + parts[parts.length - 1];
    return switch (parts[0]) {
      case "get" -> run.external("partner").send(path, HttpRequest.Builder::GET);
      case "post" -> run.external("partner").send(path, request -> request.POST(ofString("")));
      case "put" -> run.external("partner").send(path, request -> request.PUT(ofString("")));
      case "post-key" -> {
        String key = run.idempotencyKey();
        yield run.external("partner").send(path, request -> request.POST(ofString(key)));
      }
      case "take" ->
          run.client(STOCK).askWithStatus(Counters.Take::new, run.id(), Integer.parseInt(parts[1]));
      case "read" -> run.client(STOCK).ask(Counters.Read::new, run.id());
      case "publish" -> run.publisher(NEWS).publish(new Script(""));
      case "own" -> completedFuture(run.idempotencyKey());
      case "late" -> lateResult;
      case "block" -> completedFuture(get(unblocked));
      case "hang" -> new CompletableFuture<>();
      default -> failedFuture(new StatusReply.ErrorMessage("declined"));
    };
  }

  private AtomicInteger attemptsOf(String id) {
    return attempts.computeIfAbsent(id, any -> new AtomicInteger());
  }

  private String begin(Workflow<Script> workflow, String script) {
    String id = UUID.randomUUID().toString();
    get(workflow.client(mesh).start(id, new Script(script)));
    return id;
  }

  private WorkflowStatus.Phase endOf(Workflow<Script> workflow, String id) {
    return get(workflow.client(mesh).result(id, TIMEOUT)).phase();
  }

  private void awaitFurtherAttempts(String id, int count) {
    int target = attemptsOf(id).get() + count;
    await().atMost(TIMEOUT).until(() -> attemptsOf(id).get() >= target);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "post:402",
        "get:200 post:402",
        "get:404",
        "post-key:402",
        "post-key:429; post-key:402",
        "own reject",
        "read reject",
        "read take:99",
        "&post:402 take:99",
        "post:429; post:402",
        "get:500; post:402"
      })
  void rejectionWithoutAnEffectEndsTheStep(String script) {
    String first = begin(plain, script);
    String second = begin(limited, script);

    assertThat(endOf(plain, first)).isEqualTo(COMPENSATED);
    assertThat(endOf(limited, second)).isEqualTo(COMPENSATED);
    assertThat(settled).doesNotContain(second);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "post:201 get:404",
        "post:201 put:422",
        "post:201 take:99",
        "take:1 post:402",
        "take:1 reject",
        "publish reject",
        "&post:201 reject",
        "&take:1 get:404",
        "own get:404",
        "own post:402",
        "post:201 get:429; get:404",
        "post:500; get:404",
        "post:500; take:99"
      })
  void rejectionAfterAnEffectIsSettledOrStuck(String script) {
    String first = begin(plain, script);
    String second = begin(limited, script);

    assertThat(endOf(limited, second)).isEqualTo(COMPENSATED);
    assertThat(settled).contains(second);
    await().atMost(TIMEOUT).until(() -> attemptsOf(first).get() > script.split(";", -1).length);
    assertThat(get(plain.client(mesh).status(first)).orElseThrow().phase()).isEqualTo(RUNNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"post:201 get:429", "own post:429", "take:1 post:401"})
  void cancellationAfterAnEffectIsSettledOrWaits(String script) {
    String first = begin(plain, script);
    String second = begin(limited, script);
    awaitFurtherAttempts(first, 1);
    awaitFurtherAttempts(second, 1);

    get(plain.client(mesh).cancel(first, "no longer needed"));
    get(limited.client(mesh).cancel(second, "no longer needed"));

    assertThat(endOf(limited, second)).isEqualTo(COMPENSATED);
    assertThat(settled).contains(second);
    awaitFurtherAttempts(first, 2);
  }

  @Test
  void cancellationEndsAStepWhoseCallsHaveNotStarted() {
    String id = begin(plain, "read get:200 post:429");
    awaitFurtherAttempts(id, 1);

    get(plain.client(mesh).cancel(id, "no longer needed"));

    assertThat(endOf(plain, id)).isEqualTo(COMPENSATED);
  }

  @Test
  void successOfABlockingActionIsStoredAfterItsTimeout() {
    String id = begin(hasty, "block; hang");

    await().atMost(TIMEOUT).during(Duration.ofSeconds(2)).until(() -> attemptsOf(id).get() == 1);

    unblocked.complete(true);

    assertThat(endOf(hasty, id)).isEqualTo(COMPLETED);
  }

  @Test
  void successIsStoredAfterItsAttemptHasTimedOut() {
    String id = begin(hasty, "late; hang");
    await().atMost(TIMEOUT).until(() -> attemptsOf(id).get() > 1);

    lateResult.complete(true);

    assertThat(endOf(hasty, id)).isEqualTo(COMPLETED);
  }
}
