package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.grpc.client.GrpcCode;
import io.actormesh.grpc.client.GrpcException;
import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.RecordedSpans;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the statuses that a service chooses and the metadata that its routes bind, across a link.
 */
class GrpcStatusAndMetadataTest {

  public sealed interface Command {}

  /** The text selects the reply. */
  public record Echo(String text, ActorRef<StatusReply<String>> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("desk", Command.class);

  private static final RecordedSpans SPANS = new RecordedSpans();

  private static MeshCluster mesh;
  private static LabClient client;

  @BeforeAll
  static void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                "actormesh.services.default.deadline = 30 s\n"
                    + "actormesh.external.down.endpoints = [{ address = \"127.0.0.1:"
                    + UnusedPorts.next()
                    + "\" }]")
            .each(
                (node, index) -> {
                  node.openTelemetry(SPANS);
                  if (index == 0) {
                    node.expose(
                        CONTRACT,
                        http ->
                            http.withGrpcMethods()
                                .get(
                                    "/echo",
                                    Echo.class,
                                    route ->
                                        route.requestHeader("X-Text", "text").errorStatus(404)));
                  } else {
                    node.hostWith(CONTRACT, GrpcStatusAndMetadataTest::desk);
                  }
                })
            .start();
    client = new LabClient(mesh.node(0));
  }

  @AfterAll
  static void stop() {
    client.close();
    mesh.close();
  }

  private static Behavior<Command> desk(ServiceClients clients) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Echo.class,
            echo -> {
              String argument = echo.text().substring(echo.text().indexOf(' ') + 1);
              ServiceClients bound = clients.onBehalfOf(echo.replyTo());
              CompletionStage<String> reply =
                  switch (echo.text().split(" ", 2)[0]) {
                    case "choose" ->
                        CompletableFuture.failedStage(
                            GrpcException.of(GrpcCode.valueOf(argument), "my reason"));
                    case "reject" ->
                        CompletableFuture.failedStage(new IllegalArgumentException(argument));
                    case "relay" ->
                        bound
                            .client(CONTRACT)
                            .askWithStatus(replyTo -> new Echo(argument, replyTo));
                    case "outage" ->
                        bound
                            .external("down")
                            .send("/a?secret", HttpRequest.Builder::GET)
                            .thenApply(ExternalReply::text);
                    default -> CompletableFuture.completedStage(echo.text());
                  };
              var unused =
                  reply.whenComplete(
                      (text, failure) ->
                          echo.replyTo()
                              .tell(
                                  failure == null
                                      ? StatusReply.success(text)
                                      : StatusReply.error(failure)));
              return Behaviors.same();
            })
        .build();
  }

  private static Call echo(String text) throws Exception {
    return call("", "x-text", text);
  }

  /** Sends the request of {@link Lab.Echo}, which has a field for the text. */
  private static Call call(String field, String... metadata) throws Exception {
    return client.call("desk.v1.Desk/Echo", "text: '" + field + "'", metadata);
  }

  @ParameterizedTest
  @EnumSource(GrpcCode.class)
  void serviceChoosesItsStatusAndAnotherPassesItOn(GrpcCode code) throws Exception {
    for (String text : List.of("choose " + code, "relay choose " + code)) {
      Call call = echo(text);
      assertThat(call.code()).hasToString(code.name());
      assertThat(call.metadata("grpc-retry-pushback-ms")).isEqualTo("-1");
    }
  }

  @Test
  void rejectionKeepsItsDescription() throws Exception {
    assertThat(echo("relay choose ABORTED").status().getDescription()).isEqualTo("my reason");
  }

  @Test
  void otherErrorsHaveTheStatusOfTheRouteWhateverTheirText() throws Exception {
    assertThat(echo("reject unknown").code()).isEqualTo(Code.NOT_FOUND);
    assertThat(echo("reject [grpc-status ABORTED] x").code()).isEqualTo(Code.NOT_FOUND);
  }

  @Test
  void outageStaysAServerErrorWithoutItsCause() throws Exception {
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(mesh.uri(mesh.node(0), "/echo"))
                    .header("X-Text", "outage")
                    .build(),
                BodyHandlers.ofString());

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).doesNotContain("127.0.0.1");
    assertThat(echo("outage").code()).isEqualTo(Code.UNAVAILABLE);
  }

  @Test
  void spansHaveTheStandardAttributes() throws Exception {
    echo("outage");

    await()
        .untilAsserted(
            () ->
                assertThat(SPANS.all())
                    .map(span -> span.getAttributes().asMap().toString().replace("\"", ""))
                    .anySatisfy(
                        text ->
                            assertThat(text)
                                .contains(
                                    "rpc.system=grpc",
                                    "rpc.service=desk.v1.Desk",
                                    "rpc.grpc.status_code=14"))
                    .anySatisfy(
                        text ->
                            assertThat(text)
                                .contains("server.address=127.0.0.1", "url.full=http://127.0.0.1:")
                                .doesNotContain("secret")));
  }

  @Test
  void boundComponentComesOnlyFromMetadata() throws Exception {
    assertThat(call("other", "x-text", "acme").replies).containsExactly("acme");
    assertThat(call("other").status().toString()).contains("INVALID_ARGUMENT", "text", "missing");
    assertThat(call("", "x-text", "a", "x-text", "b").code()).isEqualTo(Code.INVALID_ARGUMENT);
  }
}
