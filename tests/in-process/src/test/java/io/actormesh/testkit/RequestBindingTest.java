package io.actormesh.testkit;

import static io.actormesh.testkit.ContextStyles.BACKEND;
import static io.actormesh.testkit.ContextStyles.BATCH;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.RouteContext;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.ContextStyles.Command;
import io.actormesh.testkit.ContextStyles.Run;
import io.actormesh.testkit.ContextStyles.Style;
import io.actormesh.testkit.ContextStyles.Whoami;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

/** Runs the same code for interleaved users, with and without bindings. */
@MeshTest(
    nodes = 1,
    config =
        """
    actormesh.services.backend.access.rules = [{ deny = ["identity:mallory"] }]
    actormesh.services.entity.access.rules = [{ deny = ["identity:mallory"], operations = ["entities.*"] }]
    # The hash is that of the key "secret".
    actormesh.ingress.auth.api-keys.keys.ci.sha256 = 2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b
    """)
class RequestBindingTest {
  record Note(String text) {}

  private static final ServiceContract<Note> NOTES = ServiceContract.of("notes", Note.class);
  private static volatile BiConsumer<Note, ServiceClients> noteHandler = (note, clients) -> {};

  @AutoClose private static final AsyncClients OTHERS = new AsyncClients();

  private final MeshCluster mesh;

  RequestBindingTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node) {
    for (String name : List.of("unbound", "bound")) {
      node.hostWith(
          front(name),
          clients -> ContextStyles.front(clients.client(BACKEND), OTHERS, name.equals("bound")));
    }
    node.host(BACKEND, ContextStyles::backend)
        .hostWith(
            front("entity"),
            Placement.keyed(),
            (clients, key) -> ContextStyles.front(clients.client(BACKEND), OTHERS, true))
        .hostWith(
            NOTES,
            clients ->
                Behaviors.receiveMessage(
                    note -> {
                      noteHandler.accept(note, clients);
                      return Behaviors.same();
                    }))
        .routes(RequestBindingTest::route);
  }

  private static Route route(RouteContext context) {
    ServiceClient<Whoami> backend = context.client(BACKEND);
    return Directives.concat(
        Directives.path(
            "unbound",
            () -> Directives.onSuccess(backend.<String>ask(Whoami::new), Directives::complete)),
        context.withRequest(
            request ->
                Directives.onSuccess(
                    CompletableFuture.completedFuture(request)
                        .thenComposeAsync(
                            value -> backend.forRequest(value).<String>ask(Whoami::new),
                            task -> new Thread(task).start()),
                    Directives::complete)));
  }

  private static ServiceContract<Command> front(String name) {
    return ServiceContract.of(name, Command.class);
  }

  private CompletableFuture<String> run(String service, String user, Style style) {
    ServiceClient<Command> client = mesh.as(user).client(front(service));
    return (service.equals("entity") ? client.forKey("k") : client)
        .ask(replyTo -> new Run(style, replyTo));
  }

  /** Sends a batch of requests, and returns whose identity their nested calls have had. */
  private Set<String> outcomes(String service, Style style, Random random) {
    Map<String, CompletableFuture<String>> calls = new HashMap<>();
    random
        .ints(0, 20)
        .distinct()
        .limit(BATCH)
        .forEach(user -> calls.put("user-" + user, run(service, "user-" + user, style)));
    Set<String> outcomes = new HashSet<>();
    calls.forEach(
        (user, seen) ->
            outcomes.add(
                seen.join().equals(user) ? "own" : seen.join().isEmpty() ? "none" : "other"));
    return outcomes;
  }

  /** Runs a function in the handler of a user's one-way message. */
  private <T> T inHandler(String user, BiFunction<Note, ServiceClients, T> function) {
    CompletableFuture<T> result = new CompletableFuture<>();
    noteHandler =
        (note, clients) -> {
          var unused = result.completeAsync(() -> function.apply(note, clients), Runnable::run);
        };
    mesh.as(user).client(NOTES).tell(new Note("x")).join();
    return result.orTimeout(30, SECONDS).join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bound", "entity"})
  void boundCallsAlwaysHaveTheirOwnUser(String service) {
    Random random = new Random(1);
    List<Style> styles = new ArrayList<>(List.of(Style.values()));
    for (int round = 0; round < 5; round++) {
      Collections.shuffle(styles, random);
      styles.forEach(
          style ->
              assertThat(outcomes(service, style, random)).as("%s", style).containsOnly("own"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"DIRECT", "SHARED_FUTURE", "PEKKO_RETRY", "ACTOR_REF"})
  void unboundCallFailsWithTheLineToWrite(Style style) {
    assertThatThrownBy(run("unbound", "ann", style)::join)
        .hasMessageContainingAll("from unbound to backend", "client.onBehalfOf(replyTo)");
  }

  @Test
  void everyKindOfClientNeedsABinding() {
    MeshNode node = mesh.node(0);

    assertThatIllegalStateException()
        .isThrownBy(() -> node.client(BACKEND).ask(Whoami::new))
        .withMessageContaining("asService()");
    assertThatIllegalStateException()
        .isThrownBy(() -> node.entities("entity").passivate("k"))
        .withMessageContaining("asService()");
    assertThat(node.asService().client(BACKEND).<String>ask(Whoami::new).join()).isEmpty();
    assertThat(mesh.client(BACKEND).<String>ask(Whoami::new).join()).isEmpty();
  }

  @Test
  void boundClientsOfAOneWayMessageKeepItsUserOnAnyThread() {
    ServiceClients ofMallory =
        inHandler("mallory", (note, clients) -> clients.forRequest(MeshRequest.ofMessage(note)));

    assertThatThrownBy(ofMallory.client(BACKEND).ask(Whoami::new)::join)
        .hasMessageContaining("denied by rule 1");
    assertThatThrownBy(ofMallory.entities("entity").passivate("k").toCompletableFuture()::join)
        .hasMessageContaining("denied by rule 1");
    assertThat(ofMallory.asService().client(BACKEND).<String>ask(Whoami::new).join()).isEmpty();
  }

  @Test
  void deferredMessageNeverGetsTheRequestOfAnEqualOne() {
    Note ofBob = inHandler("bob", (note, clients) -> note);

    assertThatThrownBy(() -> inHandler("ann", (note, clients) -> MeshRequest.ofMessage(ofBob)))
        .hasMessageContaining("before you stash or defer");
  }

  @Test
  void referencesOfDifferentUsersDiffer() {
    assertThat(
            Stream.of("ann", "bob")
                .map(
                    user ->
                        inHandler(
                            user,
                            (note, clients) ->
                                clients
                                    .client(BACKEND)
                                    .forRequest(MeshRequest.ofMessage(note))
                                    .ref())))
        .doesNotHaveDuplicates();
  }

  @Test
  void boundOperationOnStoredDataDoesNotStartAfterTheDeadline() {
    MeshRequest expired =
        MeshRequest.ofContext(
            new CallContext(
                "notes",
                "note",
                "test",
                Priority.NORMAL,
                System.nanoTime(),
                1,
                null,
                "ann",
                Baggage.EMPTY));

    assertThatThrownBy(
            mesh.forRequest(expired).entities("entity").passivate("k").toCompletableFuture()::join)
        .hasCauseInstanceOf(DeadlineExceeded.class);
    assertThat(mesh.forRequest(expired.withoutDeadline()).entities("entity").passivate("k"))
        .succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void stubHasTheRequestOfAOneWayMessage() {
    CompletableFuture<MeshRequest> request = new CompletableFuture<>();
    mesh.stub(
        NOTES,
        Behaviors.receiveMessage(
            note -> {
              request.complete(MeshRequest.ofMessage(note));
              return Behaviors.same();
            }));

    mesh.as("ann").client(NOTES).tell(new Note("x")).join();

    assertThat(request.orTimeout(30, SECONDS).join().context().map(CallContext::identity))
        .contains("ann");
  }

  @Test
  void threadHasTheMdcButNoUser() {
    CompletableFuture<String> logged =
        inHandler(
            "ann",
            (note, clients) ->
                clients
                    .asService()
                    .client(BACKEND)
                    .ask(Whoami::new)
                    .thenApplyAsync(reply -> MDC.get("service")));

    assertThat(logged.join()).isEqualTo("notes");
  }

  @Test
  void routeBindsItsCallsOnAnyThread() throws Exception {
    assertThat(get(mesh.uri("/bound")).body()).isEqualTo("ci");
    assertThat(get(mesh.uri("/unbound")).statusCode()).isEqualTo(500);
  }

  @Test
  void stubsAndUnitTestsUseBindings() {
    mesh.stub(BACKEND, ContextStyles.backend());
    assertThat(run("bound", "ann", Style.CHAIN).join()).isEqualTo("ann");

    TestInbox<String> inbox = TestInbox.create();
    ServiceClient<Whoami> backend = MeshStubs.client(BACKEND, call -> call.replyTo().tell("stub"));
    BehaviorTestKit.create(ContextStyles.front(backend, OTHERS, true))
        .run(new Run(Style.CHAIN, inbox.getRef()));
    inbox.expectMessage("stub");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void blockedCallbacksOfOneServiceLeaveThreadsForAnother(boolean async) {
    ServiceClient<Whoami> ofNotes =
        inHandler("ann", (note, clients) -> clients.asService().client(BACKEND));
    Semaphore database = new Semaphore(0);
    Thread test = Thread.currentThread();
    Runnable block =
        () -> {
          if (!Thread.currentThread().equals(test)) {
            database.acquireUninterruptibly();
          }
        };
    try {
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(1))
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                CompletableFuture<String> call = ofNotes.ask(Whoami::new);
                var unused = async ? call.thenRunAsync(block) : call.thenRun(block);
                return database.getQueueLength() >= 256;
              });

      assertThat(
              mesh.client(BACKEND)
                  .<String>ask(Whoami::new)
                  .thenApply(String::length)
                  .thenApplyAsync(length -> length + 1))
          .succeedsWithin(Duration.ofSeconds(30))
          .isEqualTo(1);
    } finally {
      database.release(100_000);
    }
  }

  private static HttpResponse<String> get(URI uri) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri)
                .version(HttpClient.Version.HTTP_1_1)
                .header("X-API-Key", "secret")
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
