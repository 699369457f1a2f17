package io.actormesh.client;

import static io.actormesh.client.Outcomes.failure;
import static io.actormesh.client.Outcomes.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import io.actormesh.testkit.MeshTest;
import jakarta.validation.constraints.NotBlank;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the outcomes of calls through a real ingress with those of the node's own client. */
@Tag("full")
@MeshTest(
    nodes = 1,
    config =
        """
    actormesh.ingress.auth.api-keys.keys.job.sha256 = "5e318f8cf9cbe249a30812b8ca132d691ded7a91991413558db5758575f5e01f"
    actormesh.ingress.access.rules = [
      { allow = ["identity:job"], routes = ["shop/guarded"] }
      { deny = [anyone], routes = ["shop/guarded"] }
    ]
    """)
class NodeParityTest {
  public sealed interface Payment {}

  public record Card(String number, Optional<Instant> expires) implements Payment {}

  public record Cash() implements Payment {}

  public enum Size {
    @JsonProperty("s")
    SMALL
  }

  public record Sku(@JsonValue String text) {
    @JsonCreator
    public Sku {}
  }

  public record Page<T>(List<T> items, Map<Size, BigDecimal> prices) {}

  public record Order(
      @JsonProperty("order_id") long id,
      Payment payment,
      Page<Sku> page,
      Optional<Optional<String>> note,
      @Nullable String coupon,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int rank) {}

  public record Profile(
      @JsonProperty(access = JsonProperty.Access.READ_ONLY) String id,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
    @JsonProperty
    public int length() {
      return id.length();
    }
  }

  public static final class Bean {
    private final List<String> tags = new ArrayList<>(List.of("initial"));
    private int count;

    public List<String> getTags() {
      return tags;
    }

    public int getCount() {
      return count;
    }
  }

  static final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final BigDecimal missing = new BigDecimal("0.10");
    String reason = "a \"b\"";
    final Card card = new Card("1", Optional.empty());

    Declined() {
      super("Declined");
    }
  }

  public record Loose(
      String name,
      List<String> tags,
      @JsonInclude(JsonInclude.Include.ALWAYS) String explicit,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String label,
      Map<String, Object> any,
      double ratio,
      Float limit) {}

  public sealed interface Command {}

  public record Peek(ActorRef<Loose> replyTo) implements Command {}

  public record Echo(Order order, ActorRef<Order> replyTo) implements Command {}

  public record Find(Optional<Payment> value, ActorRef<Optional<Payment>> replyTo)
      implements Command {}

  public record Show(ActorRef<Profile> replyTo) implements Command {}

  public record Load(ActorRef<Bean> replyTo) implements Command {}

  public record Pay(@NotBlank String how, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  public record Note(String text) implements Command {}

  public record Guarded(ActorRef<String> replyTo) implements Command {}

  public record Count(int failAt, ActorRef<StatusReply<Source<Integer, NotUsed>>> replyTo)
      implements Command {}

  public record Endless(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  public sealed interface Entity {}

  public record Greet(String name, ActorRef<String> replyTo) implements Entity {}

  private static final ServiceContract<Command> SHOP =
      ServiceContract.builder("shop", Command.class).errors(Declined.class).build();
  private static final ServiceContract<Entity> ROOMS = ServiceContract.of("rooms", Entity.class);
  private static final ServiceContract<Entity> GUESTS = ServiceContract.of("guests", Entity.class);
  private static final ServiceContract<Entity> HIDDEN = ServiceContract.of("hidden", Entity.class);
  private static final Duration DEADLINE = Duration.ofSeconds(25);
  private static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();

  private MeshNode node;
  private MeshClient mesh;
  private ServiceClient<Command> inside;
  private HttpServiceClient<Command> outside;

  @EachNode
  static void describe(MeshNodeBuilder node) {
    node.host(SHOP, () -> Behaviors.receiveMessage(NodeParityTest::handle))
        .host(ROOMS, Placement.keyed(), NodeParityTest::entity)
        .host(GUESTS, Placement.keyed("name"), NodeParityTest::entity)
        .host(HIDDEN, () -> entity(""))
        .expose(SHOP, http -> http.status(Exception.class, 422))
        .expose(
            ROOMS,
            http -> http.post("/rooms/{key}/greet", Greet.class, route -> route.entityKey("key")))
        .expose(GUESTS)
        .errorResponses(
            failure ->
                failure
                    .request()
                    .getHeader("Want")
                    .map(
                        want ->
                            failure.respond(
                                Integer.parseInt(want.value()),
                                Map.of("message", failure.detail())))
                    .orElse(failure.defaultResponse()));
  }

  private static Behavior<Entity> entity(String key) {
    return Behaviors.receive(Entity.class)
        .onMessage(
            Greet.class,
            greet -> {
              greet.replyTo().tell(key);
              return Behaviors.same();
            })
        .build();
  }

  @SuppressWarnings("NullAway") // A service can reply with nulls that its types do not declare.
  private static Behavior<Command> handle(Command command) {
    if (command instanceof Echo echo) {
      echo.replyTo().tell(echo.order());
    } else if (command instanceof Find find) {
      find.replyTo().tell(find.value());
    } else if (command instanceof Show show) {
      show.replyTo().tell(new Profile("7", "secret"));
    } else if (command instanceof Load load) {
      Bean bean = new Bean();
      bean.count = 3;
      bean.tags.set(0, "changed");
      load.replyTo().tell(bean);
    } else if (command instanceof Peek peek) {
      peek.replyTo()
          .tell(
              new Loose(
                  null,
                  Arrays.asList("a", null),
                  null,
                  "",
                  Map.of("a", List.of(1, "b")),
                  Double.NaN,
                  Float.NEGATIVE_INFINITY));
    } else if (command instanceof Note note) {
      EVENTS.add(note.text());
    } else if (command instanceof Guarded guarded) {
      guarded.replyTo().tell("in");
    } else if (command instanceof Count count) {
      count
          .replyTo()
          .tell(StatusReply.success(Source.range(1, 5000).map(n -> n + 0 / (n - count.failAt()))));
    } else if (command instanceof Endless endless) {
      endless
          .replyTo()
          .tell(
              Source.repeat("x".repeat(1000))
                  .watchTermination(
                      (unused, done) -> {
                        done.whenComplete((result, failure) -> EVENTS.add("canceled"));
                        return NotUsed.getInstance();
                      }));
    } else if (command instanceof Pay pay) {
      switch (pay.how()) {
        case "declined" -> pay.replyTo().tell(StatusReply.error(new Declined()));
        case "text" -> pay.replyTo().tell(StatusReply.error("No \"funds\""));
        case "failed" ->
            MeshReplies.reply(
                pay.replyTo(),
                CompletableFuture.failedFuture(MeshStubs.failure(FailureCode.SERVICE_FAILED)));
        case "never" -> {}
        default -> pay.replyTo().tell(StatusReply.ack());
      }
    }
    return Behaviors.same();
  }

  @BeforeEach
  void connect(MeshCluster cluster) {
    node = cluster.node(0);
    mesh = MeshClient.builder(cluster.uri("/")).build();
    inside = node.asService().client(SHOP).withDeadline(DEADLINE);
    outside = mesh.client(SHOP).withDeadline(DEADLINE);
  }

  @Test
  void repliesAreEqual() throws Exception {
    var page = new Page<>(List.of(new Sku("ä\n")), Map.of(Size.SMALL, new BigDecimal("1.50")));
    var card = new Card("1", Optional.of(Instant.ofEpochSecond(1, 1)));
    for (Order order :
        List.of(
            new Order(Long.MAX_VALUE, card, page, Optional.of(Optional.empty()), null, 0),
            new Order(0, new Cash(), page, Optional.empty(), "c", 2))) {
      assertThat(reply(outside.ask(Echo::new, order)))
          .isEqualTo(reply(inside.ask(Echo::new, order)));
    }
    for (var value : List.of(Optional.<Payment>empty(), Optional.<Payment>of(card))) {
      assertThat(reply(outside.ask(Find::new, value)))
          .isEqualTo(reply(inside.ask(Find::new, value)));
    }
    assertThat(reply(outside.ask(Peek::new))).isEqualTo(reply(inside.ask(Peek::new)));
    assertThat(reply(outside.ask(Load::new)))
        .usingRecursiveComparison()
        .isEqualTo(reply(inside.ask(Load::new)));
    assertThat(reply(outside.ask(Pay::new, "ok"))).isEqualTo(reply(inside.ask(Pay::new, "ok")));
    assertThat(reply(outside.askWithStatus(Pay::new, "ok"))).isEqualTo(Done.getInstance());
    assertThat(reply(outside.tell(new Note("sent")))).isEqualTo(Done.getInstance());
    assertThat(EVENTS.poll(60, TimeUnit.SECONDS)).isEqualTo("sent");
  }

  @Test
  void replyHasItsReadOnlyFieldsButNoWriteOnlyFields() throws Exception {
    Profile profile = reply(outside.ask(Show::new));
    assertThat(profile.id()).isEqualTo("7");
    assertThat(profile.password()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"declined", "text", "failed", " "})
  void failuresAreEqual(String how) throws Exception {
    assertThat(summary(failure(outside.askWithStatus(Pay::new, how))))
        .usingRecursiveComparison()
        .isEqualTo(summary(failure(inside.askWithStatus(Pay::new, how))));
  }

  private static List<?> summary(MeshFailure failure) {
    return List.of(
        failure.getClass().getName(),
        failure.code(),
        failure.started(),
        failure.service(),
        failure.operation(),
        failure.retryAfter(),
        failure instanceof Rejected ? failure.detail().message() : "",
        failure instanceof InvalidRequest invalid ? invalid.fieldErrors() : "",
        failure.getCause() instanceof Declined error
            ? List.of(error.toString(), error.missing, error.reason, error.card)
            : "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"declined", "text"})
  void askReturnsAnErrorAsAStatusReply(String how) throws Exception {
    Throwable expected = reply(inside.ask(Pay::new, how)).getError();
    assertThat(reply(outside.ask(Pay::new, how)).getError())
        .hasSameClassAs(expected)
        .hasMessage(expected.getMessage());
  }

  @Test
  void deadlineExpiresAndMayExceedTheMaximumOfTheIngress() throws Exception {
    assertThat(failure(outside.withDeadline(Duration.ofMillis(200)).ask(Pay::new, "never")))
        .isInstanceOf(DeadlineExceeded.class);
    assertThat(reply(outside.withDeadline(Duration.ofMinutes(5)).askWithStatus(Pay::new, "ok")))
        .isEqualTo(Done.getInstance());
  }

  @Test
  void keyOfAnOperationThatIsNotDeduplicatedIsRejected() throws Exception {
    assertThat(summary(failure(outside.withIdempotencyKey("k").ask(Pay::new, "ok"))))
        .isEqualTo(summary(failure(inside.withIdempotencyKey("k").ask(Pay::new, "ok"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "a/b c+d%2F?#;*~", "日本😀", "...", "greet"})
  void keyedServicesReceiveTheKey(String key) throws Exception {
    assertThat(reply(mesh.client(ROOMS).withDeadline(DEADLINE).forKey(key).ask(Greet::new, "x")))
        .isEqualTo(key);
    assertThat(reply(mesh.client(GUESTS).withDeadline(DEADLINE).ask(Greet::new, key)))
        .isEqualTo(key);
  }

  @Test
  void reachesOnlyWhatTheIngressExposesAndAllows() throws Exception {
    for (var client :
        List.of(mesh.client(HIDDEN), mesh.client(ROOMS), mesh.client(GUESTS).forKey("x"))) {
      MeshFailure failure = failure(client.withDeadline(DEADLINE).ask(Greet::new, "x"));
      assertThat(failure.started()).isEqualTo(Started.NO);
      assertThat(failure).hasMessageContaining("/{key}/greet\", Greet.class");
    }
    assertThat(failure(outside.ask(Guarded::new)).code()).isEqualTo(FailureCode.UNAUTHENTICATED);
    assertThat(reply(outside.withHeader("X-API-Key", "k".repeat(32)).ask(Guarded::new)))
        .isEqualTo("in");
  }

  @ParameterizedTest
  @ValueSource(strings = {"200", "401", "404", "503"})
  void customErrorResponseHasAnUnknownOutcome(String status) throws Exception {
    MeshFailure failure =
        failure(outside.withHeader("Want", status).askWithStatus(Pay::new, "text"));
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    assertThat(failure).hasMessageContaining("defaultResponse()");
  }

  @Test
  void streamsAreEqual() throws Exception {
    List<Integer> expected = reply(run(reply(inside.askWithStatus(Count::new, 0))));
    assertThat(reply(run(reply(outside.askWithStatus(Count::new, 0))))).isEqualTo(expected);
    assertThat(MeshClient.toStream(reply(outside.askWithStatus(Count::new, 0))).toList())
        .isEqualTo(expected);
    assertThatThrownBy(
            () -> MeshClient.toStream(reply(outside.askWithStatus(Count::new, 9))).toList())
        .isInstanceOf(MeshFailure.class)
        .hasMessageStartingWith("MESH-SERVICE-FAILED");
    assertThat(summary(failure(run(reply(outside.askWithStatus(Count::new, 9))))))
        .isEqualTo(summary(failure(run(reply(inside.askWithStatus(Count::new, 9))))));
  }

  @Test
  void cancelingASourceCancelsItsProducer() throws Exception {
    assertThat(reply(run(reply(outside.ask(Endless::new)).take(3)))).hasSize(3);
    assertThat(EVENTS.poll(60, TimeUnit.SECONDS)).isEqualTo("canceled");
  }

  @Test
  void burstOfCallsDoesNotExceedTheConnectionLimits() throws Exception {
    var guests = mesh.client(GUESTS).withDeadline(Duration.ofMinutes(1));
    var calls =
        IntStream.range(0, 3000).mapToObj(n -> guests.ask(Greet::new, "g" + n % 10)).toList();
    for (var call : calls) {
      assertThat(reply(call)).startsWith("g");
    }
  }

  private <T> CompletableFuture<List<T>> run(Source<T, NotUsed> source) {
    return source.runWith(Sink.seq(), node.system()).toCompletableFuture();
  }
}
