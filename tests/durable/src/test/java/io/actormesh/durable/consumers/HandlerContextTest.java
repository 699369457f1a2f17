package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.test.RecordedSpans;
import io.actormesh.testkit.MeshCluster;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.slf4j.MDC;

/** Tests the calls, the MDC and the span of a consumer, a subscription and a workflow step. */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HandlerContextTest {
  record Note(String label, ActorRef<Done> replyTo) {}

  record Notice(String text) {}

  /** The MDC entries and the current span at one place in a handler. */
  private record Logged(Map<String, String> mdc, SpanContext span) {}

  private static final ServiceContract<Wallet.Command> ORDERS = Wallet.contract("orders");
  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");
  private static final ServiceContract<Note> AUDIT =
      ServiceContract.builder("audit", Note.class).build();
  private static final Topic<Notice> NOTICES = Topic.of("notices", Notice.class);

  private final Map<String, CallContext> calls = new ConcurrentHashMap<>();
  private final Map<String, Logged> logs = new ConcurrentHashMap<>();
  private final AtomicBoolean redelivered = new AtomicBoolean();
  private final Workflow<Notice> reviews =
      Workflow.builder("reviews", Notice.class)
          .step("check", (notice, run) -> handle("step", run.client(AUDIT)))
          .build();
  private MeshCluster mesh;

  @BeforeAll
  void start() {
    mesh =
        MeshCluster.builder()
            .config("actormesh.services.default.deadline = 30 s")
            .each((node, index) -> describe(node))
            .start();
  }

  @AfterAll
  void stop() {
    mesh.close();
  }

  private void describe(MeshNodeBuilder node) {
    for (ServiceContract<Wallet.Command> service : List.of(ORDERS, WALLETS)) {
      node.host(service, Wallet.placement(), key -> new Wallet(service, key, () -> {}));
    }
    node.openTelemetry(new RecordedSpans())
        .host(AUDIT, () -> Behaviors.receiveMessage(this::onNote))
        .host(NOTICES)
        .host(reviews)
        .subscribe(
            Subscription.fromBeginning(NOTICES, AUDIT),
            (message, audit) -> handle("subscription", audit))
        .consume(
            EventConsumer.fromBeginning("mail", ORDERS, Wallet.Booked.class),
            (event, clients) ->
                event.key().equals("twice")
                    ? bookAndFailOnce(clients.client(WALLETS))
                    : handle("consumer", clients.client(AUDIT)));
  }

  private Behavior<Note> onNote(Note note) {
    calls.put(note.label(), MeshRequest.of(note.replyTo()).context().orElseThrow());
    note.replyTo().tell(Done.done());
    return Behaviors.same();
  }

  /** Calls in the handler, and then as the service in an asynchronous callback. */
  private CompletionStage<Done> handle(String handler, ServiceClient<Note> audit) {
    recordLogs(handler);
    return audit
        .ask(Note::new, handler)
        .thenComposeAsync(
            done -> {
              recordLogs(handler + " callback");
              return audit.asService().ask(Note::new, handler + " as service");
            });
  }

  private void recordLogs(String place) {
    Map<String, String> mdc = requireNonNull(MDC.getCopyOfContextMap());
    logs.put(place, new Logged(mdc, Span.current().getSpanContext()));
  }

  private CompletionStage<?> bookAndFailOnce(ServiceClient<Wallet.Command> wallets) {
    return Wallet.book(wallets, "bound", "first", 1)
        .thenCompose(balance -> Wallet.book(wallets, "bound", "second", 1))
        .thenCompose(balance -> Wallet.book(wallets.asService(), "service", "third", 1))
        .thenCompose(
            balance ->
                redelivered.getAndSet(true)
                    ? CompletableFuture.completedFuture(balance)
                    : CompletableFuture.failedFuture(new IllegalStateException("Bug")));
  }

  @Test
  void consumerContinuesTheRequestOfItsEvent() {
    get(Wallet.book(mesh.as("ann").client(ORDERS), "once", "placed", 1));

    assertContext("consumer", "orders", "orders");
  }

  @Test
  void subscriptionContinuesTheRequestOfItsMessage() {
    get(mesh.as("ann").publisher(NOTICES).publish("key", new Notice("hello")));

    assertContext("subscription", "audit", "audit-from-notices");
  }

  @Test
  void workflowStepContinuesTheRequestOfTheStart() {
    get(reviews.client(mesh.as("ann")).start("r-1", new Notice("hello")));

    assertContext("step", "reviews", "reviews");
  }

  private void assertContext(String handler, String caller, String loggedService) {
    await().atMost(30, SECONDS).until(() -> calls.containsKey(handler + " as service"));
    CallContext bound = requireNonNull(calls.get(handler));
    CallContext asService = requireNonNull(calls.get(handler + " as service"));
    String traceId = requireNonNull(bound.trace()).traceId();

    assertThat(bound.identity()).isEqualTo("ann");
    assertThat(asService.identity()).isNull();
    assertThat(List.of(bound, asService))
        .allSatisfy(
            call -> {
              assertThat(call.caller()).isEqualTo(caller);
              assertThat(requireNonNull(call.trace()).traceId()).isEqualTo(traceId);
            });
    Logged logged = requireNonNull(logs.get(handler));
    assertThat(logged.mdc())
        .containsEntry("service", loggedService)
        .containsEntry("traceId", traceId);
    assertThat(logged.span().getTraceId()).isEqualTo(traceId);
    assertThat(logs.get(handler + " callback")).isEqualTo(logged);
  }

  @Test
  void callThatACallbackMakesAsTheServiceIsNotPartOfTheDelivery() {
    get(Wallet.book(mesh.client(ORDERS), "twice", "placed", 1));
    mesh.awaitConsumers();

    assertThat(notesOf("bound")).containsExactly("first", "second");
    assertThat(notesOf("service")).containsExactly("third", "third");
  }

  private List<String> notesOf(String wallet) {
    return get(mesh.client(WALLETS).ask(Wallet.Show::new, wallet)).notes();
  }
}
