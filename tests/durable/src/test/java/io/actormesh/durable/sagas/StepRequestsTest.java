package io.actormesh.durable.sagas;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.fixtures.Item;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a step's outcome belongs to one request, and that retries wait as the partner asks.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StepRequestsTest {
  sealed interface Desk {}

  record Reserve(String item, ActorRef<StatusReply<String>> replyTo) implements Desk {}

  private record Received(String content, Instant time) {}

  private static final ServiceContract<Desk> DESK = ServiceContract.of("desk", Desk.class);
  private static final StepLimit THRICE = StepLimit.attempts(3);

  private final List<Received> received = new CopyOnWriteArrayList<>();
  private final List<Object> results = new CopyOnWriteArrayList<>();
  private volatile Function<ServiceClients, CompletionStage<?>> handler =
      clients -> completedFuture(true);
  private volatile ToIntBiFunction<String, Headers> answer = (content, headers) -> 200;
  private HttpServer partner;
  private MeshCluster mesh;

  @BeforeAll
  void start() throws IOException {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext(
        "/",
        exchange -> {
          String account = exchange.getRequestHeaders().getFirst("Account");
          String content =
              new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                  + Objects.requireNonNullElse(account, "");
          received.add(new Received(content, mesh.clock().instant()));
          exchange.sendResponseHeaders(
              answer.applyAsInt(content, exchange.getResponseHeaders()), -1);
          exchange.close();
        });
    partner.start();
    mesh =
        MeshCluster.builder()
            .config(
                "actormesh.external.partner.endpoints = [{ address = \"127.0.0.1:"
                    + partner.getAddress().getPort()
                    + "\" }]")
            .each(
                (node, index) ->
                    Item.host(node)
                        .host(DESK, () -> Behaviors.receiveMessage(this::onReserve))
                        .consume(
                            EventConsumer.fromNow("steps", Item.CONTRACT, Item.Put.class),
                            (event, clients) -> handler.apply(clients).thenAccept(results::add)))
            .start();
  }

  private Behavior<Desk> onReserve(Desk message) {
    Reserve reserve = (Reserve) message;
    received.add(new Received(reserve.item(), mesh.clock().instant()));
    reserve.replyTo().tell(StatusReply.error("sold out"));
    return Behaviors.same();
  }

  @AfterAll
  void stop() {
    mesh.close();
    partner.stop(0);
  }

  @AfterEach
  void reset() {
    mesh.resetState();
    received.clear();
    results.clear();
  }

  private void deliver(Function<ServiceClients, CompletionStage<?>> steps) {
    handler = steps;
    Item.persist(mesh, "trip", Item.put("trip"));
    mesh.advanceThroughOutage(Duration.ofSeconds(12));
  }

  private static ExternalClient step(ServiceClients clients, boolean limited) {
    ExternalClient client = clients.external("partner");
    return limited ? client.step("pay", THRICE) : client.step("pay");
  }

  private static CompletionStage<ExternalReply> post(
      ExternalClient step, String body, String... headers) {
    return step.send(
        "/payments",
        request -> {
          request.POST(HttpRequest.BodyPublishers.ofString(body));
          return headers.length == 0 ? request : request.headers(headers);
        });
  }

  private static <T> CompletionStage<T> after(
      CompletionStage<?> first, Supplier<CompletionStage<T>> second) {
    return first.handle((reply, failure) -> true).thenCompose(ended -> second.get());
  }

  private void assertParkedAfterOnly(String content) {
    assertThat(received).extracting(Received::content).containsOnly(content);
    assertThat(results).isEmpty();
    assertThat(get(mesh.nodes().get(0).consumers().parked("steps", 1)).toString())
        .contains("MESH-IDEMPOTENCY-KEY-REUSED", "'pay' was already used");
  }

  @ParameterizedTest
  @CsvSource({"true, 402", "false, 402", "true, 503", "false, 503", "true, 200", "false, 200"})
  void secondBodyUnderOneNameIsRefused(boolean limited, int firstStatus) {
    answer = (content, headers) -> firstStatus;
    deliver(
        clients ->
            after(
                post(step(clients, limited), "visa"), () -> post(step(clients, limited), "amex")));
    assertParkedAfterOnly("visa");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void requestThatDiffersInAHeaderDoesNotAnswerForAnother(boolean limited) {
    answer = (content, headers) -> content.equals("ann") ? 503 : 200;
    deliver(
        clients ->
            after(
                post(step(clients, limited), "", "Account", "ann"),
                () -> post(step(clients, limited), "", "Account", "bob")));
    assertParkedAfterOnly("ann");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void secondMessageAfterARejectionIsRefused(boolean limited) {
    deliver(
        clients -> {
          ServiceClient<Desk> desk =
              limited ? clients.client(DESK).step("pay", THRICE) : clients.client(DESK).step("pay");
          return after(
              desk.askWithStatus(Reserve::new, "car"),
              () -> desk.askWithStatus(Reserve::new, "van"));
        });
    assertParkedAfterOnly("car");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Authorization", "traceparent", "X-Timestamp", "Date", "X-Token", "Request-Id"})
  void retryWithARenewedHeaderIsTheSameRequest(String header) {
    answer = (content, headers) -> received.size() == 1 ? 503 : 201;
    deliver(
        clients ->
            after(
                    post(step(clients, true), "visa", header, "first"),
                    () -> post(step(clients, true), "visa", header, "second"))
                .thenApply(ExternalReply::status));
    assertThat(results).containsExactly(201);
  }

  @Test
  void bufferThatIsFilledAgainIsAnotherRequest() {
    answer = (content, headers) -> 402;
    deliver(
        clients -> {
          byte[] card = "visa".getBytes(UTF_8);
          Supplier<CompletionStage<ExternalReply>> pay =
              () ->
                  step(clients, true)
                      .send(
                          "/payments",
                          request -> request.POST(HttpRequest.BodyPublishers.ofByteArray(card)));
          return after(pay.get().whenComplete((reply, failure) -> card[0] = 'l'), pay);
        });
    assertParkedAfterOnly("visa");
  }

  @Test
  void retryWithAStreamThatCanBeReadOnceSendsItsBody() {
    answer = (content, headers) -> received.size() == 1 ? 503 : 201;
    deliver(
        clients -> {
          Supplier<CompletionStage<ExternalReply>> pay =
              () -> {
                InputStream card = new ByteArrayInputStream("visa".getBytes(UTF_8));
                return step(clients, true)
                    .send(
                        "/payments",
                        request ->
                            request.POST(HttpRequest.BodyPublishers.ofInputStream(() -> card)));
              };
          return after(pay.get(), pay).thenApply(ExternalReply::status);
        });
    assertThat(received).extracting(Received::content).containsExactly("visa", "visa");
    assertThat(results).containsExactly(201);
  }

  @ParameterizedTest
  @CsvSource({"429, true", "503, true", "409, true", "429, false", "409, false"})
  void attemptWaitsForRetryAfter(int status, boolean limited) {
    refuseOnce(status, () -> "600");
    deliver(clients -> post(step(clients, limited), "visa").thenApply(ExternalReply::status));
    assertSecondAttemptAfterTenMinutes();
  }

  @Test
  void attemptWaitsForADate() {
    refuseOnce(
        503,
        () ->
            DateTimeFormatter.RFC_1123_DATE_TIME.format(
                OffsetDateTime.now(ZoneOffset.UTC).plusSeconds(602)));
    deliver(clients -> post(step(clients, true), "visa").thenApply(ExternalReply::status));
    assertSecondAttemptAfterTenMinutes();
  }

  @Test
  void deadlineEndsTheWait() {
    refuseOnce(429, () -> "3600");
    StepLimit limit = StepLimit.until(mesh.clock().instant().plusSeconds(8));
    deliver(
        clients -> StepOutcome.of(post(clients.external("partner").step("pay", limit), "visa")));
    assertThat(results).containsExactly(StepOutcome.NOT_STARTED);
  }

  @Test
  void delayOutlastsTheNode() {
    refuseOnce(429, () -> "600");
    deliver(clients -> post(step(clients, true), "visa").thenApply(ExternalReply::status));
    MeshNode first = mesh.nodes().get(0);
    mesh.start();
    mesh.drain(first);
    assertSecondAttemptAfterTenMinutes();
  }

  @Test
  void retryInsideTheHandlerDoesNotUseUpTheAttempts() {
    refuseOnce(429, () -> "600");
    deliver(
        clients -> {
          Supplier<CompletionStage<ExternalReply>> pay = () -> post(step(clients, true), "visa");
          CompletionStage<ExternalReply> reply = pay.get();
          for (int i = 0; i < 3; i++) {
            reply = reply.exceptionallyCompose(failure -> pay.get());
          }
          return reply.thenApply(ExternalReply::status);
        });
    assertSecondAttemptAfterTenMinutes();
  }

  private void refuseOnce(int status, Supplier<String> retryAfter) {
    answer =
        (content, headers) -> {
          if (received.size() > 1) {
            return 201;
          }
          headers.add("Retry-After", retryAfter.get());
          return status;
        };
  }

  private void assertSecondAttemptAfterTenMinutes() {
    mesh.advanceThroughOutage(Duration.ofMinutes(12));
    assertThat(results).containsExactly(201);
    assertThat(received).hasSize(2);
    assertThat(Duration.between(received.get(0).time(), received.get(1).time()))
        .isGreaterThanOrEqualTo(Duration.ofMinutes(10));
  }
}
