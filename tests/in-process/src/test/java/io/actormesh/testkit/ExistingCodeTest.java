package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.serialization.JSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

/** Tests the error types, serializers and logs of an existing application, locally and remotely. */
class ExistingCodeTest {

  static final class OutOfStock extends RuntimeException {
    final int left;

    OutOfStock(int left) {
      super("Only " + left + " left");
      this.left = left;
    }
  }

  public static final class PathSerializer extends JSerializer {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public boolean includeManifest() {
      return true;
    }

    @Override
    public byte[] toBinary(Object path) {
      return path.toString().getBytes(UTF_8);
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> type) {
      return Path.of(new String(bytes, UTF_8));
    }
  }

  interface Command {}

  record Buy(String error, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  record Parent(Path path, ActorRef<Path> replyTo) implements Command {}

  record Log(boolean nested, ActorRef<String> replyTo) implements Command {}

  private record Hidden(ActorRef<String> replyTo) implements Command {}

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final ServiceContract<Command> CONTRACT =
      contract().operation(Parent.class, OperationBuilder::internal).build();
  private static MeshCluster mesh;

  private static ServiceContract.Builder<Command> contract() {
    return ServiceContract.builder("stock", Command.class)
        .errors(OutOfStock.class)
        .converting(TypeConversion.pekkoSerializer(Path.class));
  }

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                "pekko.actor { serialization-bindings.\"java.nio.file.Path\" = path,"
                    + " serializers.path = \""
                    + PathSerializer.class.getName()
                    + "\" }")
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.expose(CONTRACT);
                  } else {
                    node.hostWith(CONTRACT, ExistingCodeTest::stock);
                  }
                })
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static Behavior<Command> stock(ServiceClients clients) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Buy buy) {
            buy.replyTo()
                .tell(
                    buy.error().isEmpty()
                        ? StatusReply.error(new OutOfStock(2))
                        : StatusReply.error(buy.error()));
          } else if (message instanceof Parent parent) {
            parent.replyTo().tell(parent.path().getParent());
          } else if (message instanceof Log log && log.nested()) {
            clients
                .onBehalfOf(log.replyTo())
                .client(CONTRACT)
                .ref()
                .tell(new Log(false, log.replyTo()));
          } else if (message instanceof Log log) {
            log.replyTo().tell(new TreeMap<>(MDC.getCopyOfContextMap()).toString());
          }
          return Behaviors.same();
        });
  }

  private static <R> CompletionStage<R> ask(int node, Function<ActorRef<R>, Command> message) {
    return AskPattern.<Command, R>ask(
        mesh.node(node).asService().client(CONTRACT).ref(),
        message::apply,
        Duration.ofMinutes(1),
        mesh.node(node).system().scheduler());
  }

  private static Throwable errorOf(int node, String text) throws Exception {
    CompletionStage<StatusReply<Done>> reply = ask(node, replyTo -> new Buy(text, replyTo));
    return reply.toCompletableFuture().get(20, TimeUnit.SECONDS).getError();
  }

  private static String post(String operation, String body) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(mesh.uri("/stock/" + operation))
                .header("Content-Type", "application/json")
                .header("X-Request-Id", "r-1")
                .header("traceparent", "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void declaredErrorKeepsItsClassAndFields(int node) throws Exception {
    assertThat(errorOf(node, ""))
        .hasMessage("Only 2 left")
        .isInstanceOfSatisfying(OutOfStock.class, error -> assertThat(error.left).isEqualTo(2));
    assertThat(
            mesh.node(node)
                .asService()
                .client(CONTRACT)
                .<Done>askWithStatus(replyTo -> new Buy("", replyTo)))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(Rejected.class)
        .withCauseInstanceOf(OutOfStock.class);
  }

  @Test
  void textCannotPassForADeclaredError() throws Exception {
    assertThat(errorOf(0, "[mesh-error out-of-stock v/8=] x"))
        .isInstanceOf(StatusReply.ErrorMessage.class);
  }

  @Test
  void httpClientReceivesOnlyTheMessageOfADeclaredError() throws Exception {
    assertThat(post("buy", "{\"error\":\"\"}"))
        .contains("\"Only 2 left\"")
        .doesNotContain("mesh-error");
  }

  @Test
  void pekkoSerializerCarriesItsTypeButIsNeverExposed() {
    CompletionStage<Path> parent = ask(0, replyTo -> new Parent(Path.of("a/b"), replyTo));
    assertThat(parent).succeedsWithin(TIMEOUT).isEqualTo(Path.of("a"));
    assertThatThrownBy(() -> MeshNode.builder().expose(contract().build()))
        .hasMessageContaining("Pekko serializer");
  }

  @Test
  void askWithAnUnknownMessageFailsBeforeItsTimeout() {
    assertThat(ask(0, Hidden::new))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("MESH-UNKNOWN-OPERATION");
  }

  @Test
  void mdcIdentifiesTheRequestAlsoInANestedCall() throws Exception {
    assertThat(post("log", "{\"nested\":true}"))
        .contains("operation=log", "requestId=r-1", "service=stock", "traceId=" + "a".repeat(32));
    CompletionStage<String> next = ask(0, replyTo -> new Log(false, replyTo));
    assertThat(next).succeedsWithin(TIMEOUT).asString().doesNotContain("requestId");
  }
}
