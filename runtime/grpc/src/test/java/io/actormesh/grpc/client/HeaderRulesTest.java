package io.actormesh.grpc.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Empty;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a rule works with any header and affects only its own service. Node 0 runs the
 * ingress. Node 1 hosts {@code front}, which calls {@code back} on node 0, and {@code other}.
 */
@Tag("extended")
class HeaderRulesTest {

  sealed interface Command {}

  record Get(ActorRef<Result> replyTo) implements Command {}

  record Result(boolean served) {}

  private static final ServiceContract<Command> FRONT = ServiceContract.of("front", Command.class);
  private static final ServiceContract<Command> BACK = ServiceContract.of("back", Command.class);
  private static final ServiceContract<Command> OTHER = ServiceContract.of("other", Command.class);
  private static final String TOKEN = "Bearer " + "t".repeat(7000);
  private static final AtomicReference<@Nullable CompletableFuture<Get>> HOLD_NEXT =
      new AtomicReference<>();

  private static volatile Baggage lastBaggage = Baggage.EMPTY;
  private static volatile Set<String> lastExternalHeaders = Set.of();
  private static HttpServer external;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws IOException {
    external = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    external.createContext(
        "/",
        exchange -> {
          lastExternalHeaders = Set.copyOf(exchange.getRequestHeaders().keySet());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    external.start();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                """
                actormesh.external.site.endpoints = [{ address = "127.0.0.1:%d" }]
                actormesh.ingress.proxy = [{ prefix = "/site", service = site }]
                actormesh.services.back.throttle.limits = [
                  { name = tokens, key = "header:authorization", rate = 100, shadow = on }
                ]
                """
                    .formatted(external.getAddress().getPort()))
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.host(BACK, HeaderRulesTest::leaf).expose(FRONT).expose(OTHER);
                  } else {
                    node.hostWith(FRONT, HeaderRulesTest::front).host(OTHER, HeaderRulesTest::leaf);
                  }
                })
            .start();
    for (String service : Set.of("front", "back", "other")) {
      mesh.awaitVisible(service, 1);
    }
  }

  @AfterAll
  static void stop() {
    mesh.close();
    external.stop(0);
  }

  private static Behavior<Command> leaf() {
    return Behaviors.receiveMessage(
        message -> {
          Get get = (Get) message;
          lastBaggage = MeshRequest.of(get.replyTo()).context().orElseThrow().baggage();
          CompletableFuture<Get> holder = HOLD_NEXT.getAndSet(null);
          if (holder == null) {
            get.replyTo().tell(new Result(true));
          } else {
            holder.complete(get);
          }
          return Behaviors.same();
        });
  }

  private static Behavior<Command> front(ServiceClients clients) {
    return Behaviors.receiveMessage(
        message -> {
          Get get = (Get) message;
          var unused =
              clients
                  .onBehalfOf(get.replyTo())
                  .client(BACK)
                  .withHeader("x-own", "1")
                  .ask(Get::new)
                  .whenComplete(
                      (reply, failure) -> get.replyTo().tell(new Result(failure == null)));
          return Behaviors.same();
        });
  }

  @Test
  void unrelatedServicesNeitherFailNorReceiveTheToken() {
    setPolicy("");
    for (String token : Set.of("Bearer short", TOKEN, "Bearer \t€")) {
      assertThat(isServed("other", "Authorization: " + token)).isTrue();
      assertThat(lastBaggage.toMap()).isEmpty();
      assertThat(lastBaggage.get("authorization")).isNull();

      assertThat(post("/site", "Authorization: " + token)).startsWith("HTTP/1.1 200");
      assertThat(lastExternalHeaders).contains("Authorization").doesNotContain("Baggage");
    }
    assertThat(isServed("other", "baggage: authorization=%zz")).isTrue();
  }

  @Test
  void proxiedGrpcCallSucceedsAndItsLimitTellsTokensApart() {
    String config =
        """
        actormesh.external.shop.endpoints = [{ address = "%s" }]
        actormesh.ingress.proxy = [{ grpc-service = other.v1.Other, service = shop }]
        actormesh.services.shop { %s }
        """
            .formatted(mesh.uri("/").getAuthority(), oneCallPerToken(""));
    try (MeshCluster gateway = MeshCluster.builder().nodes(1).config(config).start()) {
      ManagedChannel channel =
          Grpc.newChannelBuilder(
                  gateway.uri("/").getAuthority(), InsecureChannelCredentials.create())
              .build();
      try {
        Runnable release = hold(() -> callOther(channel, Map.of("authorization", TOKEN + "a")));
        callOther(channel, Map.of("authorization", TOKEN + "b"));
        assertThatThrownBy(() -> callOther(channel, Map.of("authorization", TOKEN + "a")))
            .hasMessageContaining("once");
        release.run();
      } finally {
        channel.shutdownNow();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"caller", "service"})
  void limitOfIndirectlyCalledServiceTellsLongTokensApart(String at) {
    setPolicy(oneCallPerToken("at = " + at));

    Runnable release = hold(() -> isServed("front", "Authorization: " + TOKEN + "a"));

    assertThat(isServed("front", "Authorization: " + TOKEN + "b")).isTrue();
    assertThat(isServed("front", "Authorization: " + TOKEN + "a")).isFalse();
    release.run();
  }

  @Test
  void tokenHasTheSameKeyThroughTheIngressAndThroughAChannel() {
    setPolicy(oneCallPerToken(""));
    Channel channel = GrpcChannel.of(mesh.node(0).asService().client(FRONT), mesh.node(0).system());

    Runnable release =
        hold(() -> call(channel, "front.v1.Front/Get", Map.of("authorization", TOKEN)));

    assertThat(isServed("front", "Authorization: " + TOKEN)).isFalse();
    release.run();
  }

  @Test
  void conditionsMatchLongAndNonAsciiValuesExactly() {
    for (String value : Set.of(TOKEN, "Zoë", "5 €")) {
      setPolicy(refuse("x-value", value));

      assertThat(isServed("front", "X-Value: " + value)).isFalse();
      assertThat(isServed("front", "X-Value: first", "X-Value: " + value)).isFalse();
      assertThat(isServed("front", "X-Value: " + value + "x")).isTrue();
      assertThat(isServed("other", "X-Value: " + value)).isTrue();
    }
  }

  @Test
  void conditionMatchesContentType() {
    setPolicy(refuse("content-type", "application/json"));

    assertThat(isServed("front")).isFalse();
  }

  @Test
  void rulesCanReferToMoreHeadersThanBaggageHasEntries() {
    setPolicy(
        IntStream.range(0, 40)
            .mapToObj(i -> "\"header:x-" + i + "\" = yes")
            .collect(joining(", ", "faults = [{ refuse = on, when { ", " } }]")));
    String[] headers =
        IntStream.range(0, 40).mapToObj(i -> "X-" + i + ": yes").toArray(String[]::new);

    assertThat(isServed("other", headers)).isTrue();
    assertThat(isServed("front", headers)).isFalse();
    headers[39] = "X-39: no";
    assertThat(isServed("front", headers)).isTrue();
  }

  @Test
  void channelDeliversLongAndNumerousMetadata() {
    Map<String, String> metadata = new HashMap<>(Map.of("authorization", TOKEN));
    IntStream.range(0, 40).forEach(i -> metadata.put("x-" + i, "yes"));

    callOther(channelToOther(), metadata);

    assertThat(lastBaggage.toMap()).isEqualTo(metadata);
    assertThatThrownBy(() -> callOther(channelToOther(), Map.of("x-1", "x".repeat(70_000))))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED");
  }

  @Test
  void tapShowsNoCredentials() throws IOException {
    String address = "http://127.0.0.1:" + mesh.node(0).adminPort() + "/mesh/v1/tap?service=other";
    URLConnection connection = URI.create(address).toURL().openConnection();
    connection.setReadTimeout(20_000);
    try (var tap = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))) {
      String line =
          await()
              .until(
                  () -> {
                    callOther(channelToOther(), Map.of("authorization", "secret", "x-a", "shown"));
                    return tap.ready() ? tap.readLine() : "";
                  },
                  text -> text.contains("shown"));
      assertThat(line).doesNotContain("secret");
    }
  }

  /** Starts a request that stays in flight, and returns the action that completes it. */
  private static Runnable hold(Runnable request) {
    CompletableFuture<Get> held = new CompletableFuture<>();
    HOLD_NEXT.set(held);
    CompletableFuture<Void> response =
        CompletableFuture.runAsync(request, task -> new Thread(task).start());
    await().until(held::isDone);
    return () -> {
      held.join().replyTo().tell(new Result(true));
      assertThat(response).succeedsWithin(20, TimeUnit.SECONDS);
    };
  }

  private static String oneCallPerToken(String more) {
    return "throttle.limits = [{ name = once, key = \"header:authorization\", in-flight = 1\n"
        + more
        + " }]";
  }

  private static String refuse(String header, String value) {
    return "faults = [{ when { \"header:%s\" = \"%s\" }, refuse = on }]".formatted(header, value);
  }

  /** Changes the policy of {@code back} at run time. */
  private static void setPolicy(String policy) {
    for (MeshNode node : mesh.nodes()) {
      Findings findings = new Findings();
      node.policies().overlay(Map.of("back", ConfigFactory.parseString(policy)), findings);
      findings.throwIfAny();
    }
  }

  private static boolean isServed(String service, String... headers) {
    String response = post("/" + service + "/get", headers);
    assertThat(response).startsWith("HTTP/1.1 200");
    return response.contains("\"served\":true");
  }

  /** Sends a request over a plain socket, because HTTP clients reject some of the headers. */
  private static String post(String path, String... headers) {
    StringBuilder request = new StringBuilder("POST " + path + " HTTP/1.1\r\nHost: localhost\r\n");
    for (String header : headers) {
      request.append(header).append("\r\n");
    }
    request.append("Connection: close\r\nContent-Type: application/json\r\n");
    request.append("Content-Length: 2\r\n\r\n{}");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), mesh.uri("/").getPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.toString().getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Channel channelToOther() {
    return GrpcChannel.of(mesh.node(0).asService().client(OTHER), mesh.node(0).system());
  }

  private static void callOther(Channel channel, Map<String, String> entries) {
    call(channel, "other.v1.Other/Get", entries);
  }

  private static void call(Channel channel, String method, Map<String, String> entries) {
    Metadata metadata = new Metadata();
    entries.forEach(
        (name, value) ->
            metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    var marshaller = ProtoUtils.marshaller(Empty.getDefaultInstance());
    var unused =
        ClientCalls.blockingUnaryCall(
            ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(metadata)),
            MethodDescriptor.newBuilder(marshaller, marshaller)
                .setFullMethodName(method)
                .setType(MethodDescriptor.MethodType.UNARY)
                .build(),
            CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS),
            Empty.getDefaultInstance());
  }
}
