package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.host.instance.ExceptionLog;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.CapturedLogs;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests replies from futures. Node 0 hosts the service {@code front}, and node 1 {@code back}. */
@MeshTest(nodes = 2)
class MeshRepliesTest {

  sealed interface Front {}

  /** Replies with the result of a scenario. */
  record Plain(String scenario, ActorRef<String> replyTo) implements Front {}

  record WithStatus(String scenario, ActorRef<StatusReply<String>> replyTo) implements Front {}

  /** Replies like {@link Plain}, but is not idempotent. */
  record Write(String scenario, ActorRef<String> replyTo) implements Front {}

  /** Replies only if the scenario succeeds. */
  record Careless(String scenario, ActorRef<String> replyTo) implements Front {}

  /** Passes its reply reference to node 1, which runs the scenario. */
  record Forward(String scenario, ActorRef<String> replyTo) implements Front {}

  sealed interface Back {}

  record Find(String scenario, ActorRef<StatusReply<String>> replyTo) implements Back {}

  record Answer(String scenario, ActorRef<String> target) implements Back {}

  public static final class SoldOut extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SoldOut(String message) {
      super(message);
    }
  }

  private static final ServiceContract<Front> FRONT =
      ServiceContract.builder("front", Front.class)
          .operation(Plain.class, OperationBuilder::idempotent)
          .errors(SoldOut.class)
          .build();
  private static final ServiceContract<Back> BACK =
      ServiceContract.builder("back", Back.class)
          .operation(Answer.class, OperationBuilder::oneWay)
          .build();

  /** A service that no node hosts. */
  private static final ServiceContract<Back> GONE =
      ServiceContract.builder("gone", Back.class)
          .operation(Answer.class, OperationBuilder::oneWay)
          .build();

  private static final Duration SHORT = Duration.ofMillis(100);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(ExceptionLog.class);

  private final MeshCluster mesh;

  MeshRepliesTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.hostWith(FRONT, MeshRepliesTest::front);
    } else {
      node.hostWith(BACK, MeshRepliesTest::back);
    }
    node.expose(
        FRONT,
        http ->
            http.get("/plain/{scenario}", Plain.class)
                .post("/write/{scenario}", Write.class)
                .get("/careless/{scenario}", Careless.class));
  }

  private static Behavior<Front> front(ServiceClients clients) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Plain plain) {
            MeshReplies.reply(
                plain.replyTo(), run(plain.scenario(), clients.onBehalfOf(plain.replyTo())));
          } else if (message instanceof Write write) {
            MeshReplies.reply(
                write.replyTo(), run(write.scenario(), clients.onBehalfOf(write.replyTo())));
          } else if (message instanceof WithStatus status) {
            MeshReplies.replyWithStatus(
                status.replyTo(), run(status.scenario(), clients.onBehalfOf(status.replyTo())));
          } else if (message instanceof Careless careless) {
            var unused =
                run(careless.scenario(), clients.onBehalfOf(careless.replyTo()))
                    .thenAccept(careless.replyTo()::tell);
          } else if (message instanceof Forward forward) {
            var unused =
                clients
                    .onBehalfOf(forward.replyTo())
                    .client(BACK)
                    .tell(new Answer(forward.scenario(), forward.replyTo()));
          }
          return Behaviors.same();
        });
  }

  private static Behavior<Back> back(ServiceClients clients) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Answer answer) {
            ServiceClients bound = clients.forRequest(MeshRequest.ofMessage(answer));
            MeshReplies.reply(answer.target(), run(answer.scenario(), bound));
          } else if (message instanceof Find find && find.scenario().equals("ok")) {
            find.replyTo().tell(StatusReply.success("found"));
          } else if (message instanceof Find find && find.scenario().equals("rejected")) {
            find.replyTo().tell(StatusReply.error("No such product"));
          } else if (message instanceof Find find && find.scenario().equals("broken")) {
            MeshReplies.fail(find.replyTo(), new ArithmeticException("secret"));
          }
          return Behaviors.same();
        });
  }

  private static CompletionStage<String> run(String scenario, ServiceClients clients) {
    ServiceClient<Back> back = clients.client(BACK);
    return switch (scenario) {
      case "outage" -> clients.client(GONE).askWithStatus(r -> new Find(scenario, r));
      case "slow" -> back.withDeadline(SHORT).askWithStatus(r -> new Find(scenario, r));
      case "own-rejection" -> failedFuture(new StatusReply.ErrorMessage("Too expensive"));
      case "declared" -> failedFuture(new SoldOut("Sold out"));
      case "own-timeout" -> failedFuture(new TimeoutException("secret"));
      case "exception" -> failedFuture(new IllegalArgumentException("secret"));
      case "wrapped" ->
          failedFuture(
              new CompletionException(new ExecutionException(new SecurityException("wrapped"))));
      case "unique" -> failedFuture(new IndexOutOfBoundsException("unique"));
      case "null" -> completedFuture(null);
      case "canceled" -> {
        CompletableFuture<String> canceled = new CompletableFuture<>();
        canceled.cancel(false);
        yield canceled;
      }
      default -> back.askWithStatus(r -> new Find(scenario, r));
    };
  }

  @BeforeEach
  void start() {
    mesh.awaitVisible("front", 1);
    mesh.awaitVisible("back", 1);
  }

  /** Returns each logged message, followed by the message of its exception. */
  private List<String> logged() {
    return log.events().stream()
        .filter(event -> event.getThrowableProxy() != null)
        .map(event -> event.getFormattedMessage() + event.getThrowableProxy().getMessage())
        .toList();
  }

  @Test
  void repliesWithResult() throws Exception {
    assertThat(get(front(1).<String>ask(r -> new Plain("ok", r)))).isEqualTo("found");
    assertThat(get(front(1).<String>askWithStatus(r -> new WithStatus("ok", r))))
        .isEqualTo("found");
    assertThat(get(front(1).<String>ask(r -> new Forward("ok", r)))).isEqualTo("found");
  }

  @ParameterizedTest
  @CsvSource({
    "outage, UNAVAILABLE] MESH-NO-ROUTE: gone/find",
    "slow, DEADLINE_EXCEEDED] MESH-DEADLINE: back/find",
    "broken, java.lang.ArithmeticException: secret",
    "exception, java.lang.IllegalArgumentException",
    "wrapped, java.lang.SecurityException",
    "null, completed with null",
    "canceled, CancellationException"
  })
  void failureReachesCallerWithItsCause(String scenario, String cause) {
    assertThat(failures(scenario))
        .allSatisfy(
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
              assertThat(failure.started()).isEqualTo(Started.YES);
              assertThat(failure.attempts()).hasSize(1);
              assertThat(failure)
                  .hasMessageContaining(cause)
                  .hasMessageNotContaining("CompletionEx");
            });
  }

  @ParameterizedTest
  @CsvSource({"rejected, No such product", "own-rejection, Too expensive"})
  void rejectionIsPassedOnWithItsMessage(String scenario, String message) {
    assertThat(failures(scenario))
        .allSatisfy(
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.REJECTED);
              assertThat(failure.detail().message()).isEqualTo(message);
            });
  }

  @Test
  void declaredErrorKeepsItsType() {
    assertThat(failure(front(1).<String>ask(r -> new Plain("declared", r))))
        .hasCauseInstanceOf(SoldOut.class);
  }

  @ParameterizedTest
  @CsvSource({
    "outage, 503, A nested call to gone/find failed with MESH-NO-ROUTE",
    "slow, 504, A nested call to back/find failed with MESH-DEADLINE",
    "broken, 500, A nested call to back/find failed with MESH-SERVICE-FAILED",
    "rejected, 422, No such product",
    "own-timeout, 504, request ID",
    "exception, 500, request ID"
  })
  void httpClientReceivesStatusButNoExceptionText(String scenario, int status, String detail)
      throws Exception {
    HttpResponse<String> response = send(request("/plain/" + scenario));

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(detail, "\"started\":\"yes\"").doesNotContain("secret");
  }

  @Test
  void outageDoesNotInviteRetryOfOperationThatIsNotIdempotent() throws Exception {
    HttpResponse<String> response =
        send(request("/write/outage").POST(HttpRequest.BodyPublishers.noBody()));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(response.body()).contains("gone/find", "\"started\":\"yes\"");
  }

  @Test
  void exceptionIsLogged() {
    var unused = failure(front(0).<String>ask(r -> new Plain("unique", r)));

    await()
        .untilAsserted(() -> assertThat(logged()).contains("A call to front/plain failed.unique"));
  }

  @Test
  void pekkoAskFailsWithTheException() {
    ActorSystem<?> system = mesh.node(0).system();
    ActorRef<Plain> actor = system.systemActorOf(front(mesh), "asked", Props.empty()).narrow();

    CompletionStage<String> reply =
        AskPattern.ask(
            actor, r -> new Plain("wrapped", r), Duration.ofSeconds(30), system.scheduler());

    assertThat(catchThrowable(() -> get(reply))).hasCauseInstanceOf(SecurityException.class);
  }

  @Test
  void ordinaryActorReceivesOnlyMessagesOfItsProtocol() {
    List<Object> received = new CopyOnWriteArrayList<>();
    Behavior<Object> recorder =
        Behaviors.receiveMessage(
            message -> {
              received.add(message);
              return Behaviors.same();
            });
    ActorRef<Object> actor = mesh.node(0).system().systemActorOf(recorder, "probe", Props.empty());

    MeshReplies.reply(actor, failedFuture(new UnsupportedOperationException("undelivered")));
    MeshReplies.<String>replyWithStatus(actor.narrow(), run("rejected", mesh));

    await()
        .untilAsserted(
            () -> {
              assertThat(received).containsExactly(StatusReply.error("No such product"));
              assertThat(logged()).anyMatch(line -> line.matches(".*probe.*undelivered"));
            });
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void timeoutNamesNestedCall(int node) throws Exception {
    // The failure that the serving node sends at the deadline then reaches node 1 too late.
    mesh.network().delay(mesh.node(0), mesh.node(1), Duration.ofMillis(50));
    ServiceClient<Front> front = front(node).withDeadline(Duration.ofSeconds(2));
    CompletionStage<String> failed = front.ask(r -> new Careless("rejected", r));
    CompletionStage<String> hung = front.ask(r -> new Careless("hang", r));
    CompletionStage<String> relayed = front.ask(r -> new Plain("hang", r));
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(mesh.node(node), "/careless/broken"))
            .header("Mesh-Deadline", "2s")
            .build();
    HttpResponse<String> response = get(HTTP.sendAsync(request, BodyHandlers.ofString()));

    assertThat(failure(failed)).hasMessageContaining("back/find failed with MESH-REJECTED");
    assertThat(Stream.of(failed, hung, relayed).map(MeshRepliesTest::failure))
        .allSatisfy(
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.DEADLINE);
              assertThat(failure.started()).isEqualTo(Started.YES);
              assertThat(failure).hasMessageContaining("its call to back/find");
            });
    assertThat(response.statusCode()).isEqualTo(504);
    assertThat(response.body())
        .contains("back/find failed with MESH-SERVICE-FAILED")
        .doesNotContain("secret");
  }

  /** Runs a scenario locally, remotely, with a status reply and with a forwarded reference. */
  private List<MeshFailure> failures(String scenario) {
    return Stream.<CompletionStage<String>>of(
            front(0).ask(r -> new Write(scenario, r)),
            front(1).ask(r -> new Plain(scenario, r)),
            front(1).askWithStatus(r -> new WithStatus(scenario, r)),
            front(0).ask(r -> new Forward(scenario, r)))
        .map(MeshRepliesTest::failure)
        .toList();
  }

  private ServiceClient<Front> front(int node) {
    return mesh.node(node).asService().client(FRONT);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(mesh.uri(mesh.node(1), path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return get(HTTP.sendAsync(request.build(), BodyHandlers.ofString()));
  }

  private static MeshFailure failure(CompletionStage<?> call) {
    Throwable thrown = catchThrowable(() -> get(call));
    assertThat(thrown).hasCauseInstanceOf(MeshFailure.class);
    return (MeshFailure) requireNonNull(thrown.getCause());
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }
}
