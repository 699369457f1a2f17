package io.actormesh.testkit;

import static io.actormesh.testkit.ContextServices.BACKEND;
import static io.actormesh.testkit.ContextServices.DEADLINE;
import static io.actormesh.testkit.ContextServices.KEYED;
import static io.actormesh.testkit.ContextServices.STATELESS;
import static io.actormesh.testkit.ContextServices.gate;
import static io.actormesh.testkit.ContextServices.inspect;
import static io.actormesh.testkit.ContextServices.reply;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.RouteContext;
import io.actormesh.testkit.ContextServices.Backend;
import io.actormesh.testkit.ContextServices.Front;
import io.actormesh.testkit.ContextServices.Hold;
import io.actormesh.testkit.ContextServices.Inspect;
import io.actormesh.testkit.ContextServices.Run;
import io.actormesh.testkit.ContextServices.RunScript;
import io.actormesh.testkit.ContextServices.Script;
import io.actormesh.testkit.ContextServices.Stash;
import io.actormesh.testkit.ContextServices.Style;
import io.actormesh.testkit.ContextServices.Unstash;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a request's context reaches its bound calls, and that the MDC follows its work. */
@MeshTest(nodes = 1)
class ContextPropagationTest {

  private static final String NO_MDC = " mdc=null/null";

  /** A caller whose values all differ from those of other callers, except for the priority. */
  private record User(int number) {
    TraceContext trace() {
      return new TraceContext(1, number, 1, (byte) 0, "");
    }

    Priority priority() {
      return number % 2 == 0 ? Priority.HIGH : Priority.CRITICAL;
    }

    CallOptions options(Duration deadline) {
      return new CallOptions(
          deadline,
          priority(),
          null,
          trace(),
          "user-" + number,
          0,
          null,
          Baggage.EMPTY,
          null,
          false,
          null,
          0,
          null,
          null,
          "request-" + number,
          null);
    }

    String call(String deadline) {
      return String.format(
          "identity=user-%s trace=%s priority=%s request=request-%s deadline=%s",
          number, trace().traceId(), priority(), number, deadline);
    }

    String mdc() {
      return " mdc=request-" + number + "/" + trace().traceId();
    }

    String context() {
      return call("inherited") + mdc();
    }

    String context(Style style) {
      return call("inherited") + (style.keepsMdc() ? mdc() : NO_MDC);
    }
  }

  private static final User ANN = new User(1);
  private static final User BOB = new User(2);

  private final MeshCluster mesh;
  private final String id = UUID.randomUUID().toString();

  ContextPropagationTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(BACKEND, ContextServices::backend)
        .hostWith(STATELESS, ContextServices::front)
        .hostWith(KEYED, Placement.keyed(), (clients, key) -> ContextServices.front(clients))
        .routes(context -> Directives.withRequestTimeout(DEADLINE, () -> route(context)));
  }

  private static Route route(RouteContext context) {
    return context.withRequest(
        request -> {
          ServiceClient<Backend> backend = context.client(BACKEND).forRequest(request);
          return Directives.concat(
              Directives.path(
                  "chain",
                  () ->
                      Directives.onSuccess(
                          backend.ask(Inspect::new).thenComposeAsync(first -> inspect(backend)),
                          Directives::complete)),
              Directives.path(
                  "thread",
                  () -> Directives.onSuccess(callFromOwnThread(backend), Directives::complete)));
        });
  }

  private static CompletionStage<String> callFromOwnThread(ServiceClient<Backend> backend) {
    return CompletableFuture.completedFuture(backend)
        .thenComposeAsync(
            client -> client.ask(Inspect::new).thenComposeAsync(first -> inspect(client)),
            task -> new Thread(task, "foreign").start());
  }

  private ServiceClient<Front> entity(String key) {
    return mesh.client(KEYED).forKey(id + key);
  }

  private ServiceClient<Front> front(boolean keyed) {
    return keyed ? entity("") : mesh.client(STATELESS);
  }

  private CompletableFuture<Object> send(
      ServiceClient<Front> front, CallOptions options, Function<ActorRef<String>, Front> factory) {
    Front message = factory.apply(mesh.node(0).system().ignoreRef());
    return front.call(front.contract().operationOf(message), message, options);
  }

  private CompletableFuture<Object> run(ServiceClient<Front> front, User user, Style style) {
    String name = UUID.randomUUID().toString();
    return send(front, user.options(DEADLINE), replyTo -> new Run(style, name, replyTo));
  }

  private CompletableFuture<Object> run(
      ServiceClient<Front> front, CallOptions options, Script script) {
    String name = UUID.randomUUID().toString();
    ContextServices.SCRIPTS.put(name, script);
    return send(front, options, replyTo -> new RunScript(name, replyTo));
  }

  /** Runs a script, and returns after its handler has run. */
  private CompletableFuture<Object> start(ServiceClient<Front> front, User user, Script script)
      throws Exception {
    CompletableFuture<Boolean> ran = new CompletableFuture<>();
    CompletableFuture<Object> result =
        run(
            front,
            user.options(DEADLINE),
            (context, backend, replyTo) -> {
              script.run(context, backend, replyTo);
              ran.complete(true);
            });
    get(ran);
    return result;
  }

  private CompletableFuture<String> hold(ServiceClient<Backend> backend) {
    return backend.detached(Duration.ofSeconds(30)).ask(replyTo -> new Hold(id, replyTo));
  }

  private static String get(CompletionStage<?> stage) throws Exception {
    return String.valueOf(stage.toCompletableFuture().get(30, SECONDS));
  }

  @ParameterizedTest
  @EnumSource
  void nestedCallAndMdcHaveTheContextOfTheRequest(Style style) throws Exception {
    assertThat(get(run(front(false), ANN, style))).isEqualTo(ANN.context(style));
    assertThat(get(run(front(true), BOB, style))).isEqualTo(BOB.context(style));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void interleavedUsersKeepTheirOwnContexts(boolean keyed) throws Exception {
    for (int round = 0; round < 4; round++) {
      Map<String, CompletableFuture<Object>> results = new LinkedHashMap<>();
      for (Style style : Style.values()) {
        User user = new User(100 * round + results.size() + 1);
        results.put(user.context(style), run(front(keyed), user, style));
      }
      for (var result : results.entrySet()) {
        assertThat(get(result.getValue())).isEqualTo(result.getKey());
      }
    }
  }

  @Test
  void unstashedMessageKeepsItsBindingAndLogsNoRequest() throws Exception {
    var stashed = send(entity(""), ANN.options(DEADLINE), replyTo -> new Stash(id, replyTo));
    get(gate(id));

    var unstashing = send(entity(""), BOB.options(DEADLINE), Unstash::new);

    assertThat(get(stashed)).isEqualTo(ANN.call("inherited") + NO_MDC);
    assertThat(get(unstashing)).startsWith(BOB.call("inherited"));
    assertThat(get(run(entity(""), BOB, Style.HANDLER))).isEqualTo(BOB.context());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callbackKeepsItsBindingWhenAnotherRequestCompletesItsPromise(boolean inHandler)
      throws Exception {
    CompletableFuture<String> promise = new CompletableFuture<>();
    var waiting =
        start(
            entity("a"),
            ANN,
            (context, backend, replyTo) ->
                reply(promise.thenCompose(value -> inspect(backend)), replyTo));

    var completing =
        start(
            entity("b"),
            BOB,
            (context, backend, replyTo) -> {
              Function<String, CompletionStage<String>> complete =
                  value -> {
                    promise.complete(value);
                    return inspect(backend);
                  };
              reply(inHandler ? complete.apply("") : hold(backend).thenCompose(complete), replyTo);
            });
    gate(id).complete("");

    assertThat(get(waiting)).startsWith(ANN.call("inherited"));
    assertThat(get(completing)).isEqualTo(BOB.context());
  }

  @Test
  void callbacksOnSharedMeshFutureKeepTheContextsThatAddedThem() throws Exception {
    CompletableFuture<CompletableFuture<String>> cache = new CompletableFuture<>();
    Script script =
        (context, backend, replyTo) -> {
          if (!cache.isDone()) {
            cache.complete(hold(backend));
          }
          reply(cache.join().thenCompose(value -> inspect(backend)), replyTo);
        };
    var first = start(entity("a"), ANN, script);
    var second = start(entity("b"), BOB, script);
    // Code without a request logs the IDs of the shared call, but never calls as its user.
    var outside = cache.join().thenCompose(value -> inspect(mesh.client(BACKEND)));

    gate(id).complete("");

    assertThat(get(first)).isEqualTo(ANN.context());
    assertThat(get(second)).isEqualTo(BOB.context());
    assertThat(get(outside))
        .startsWith("identity=null")
        .endsWith("priority=NORMAL request=null deadline=own" + ANN.mdc());
  }

  @Test
  void workAfterTheReplyHasItsOwnDeadline() throws Exception {
    CompletableFuture<String> later = new CompletableFuture<>();
    get(
        start(
            entity(""),
            ANN,
            (context, backend, replyTo) -> {
              var unused =
                  hold(backend).thenCompose(value -> inspect(backend)).thenAccept(later::complete);
              replyTo.tell("accepted");
            }));

    gate(id).complete("");

    assertThat(get(later)).isEqualTo(ANN.call("own") + ANN.mdc());
  }

  @Test
  void otherCallbackOfTheReplyHasItsOwnDeadline() throws Exception {
    CompletableFuture<String> later = new CompletableFuture<>();
    var answered =
        start(
            entity(""),
            ANN,
            (context, backend, replyTo) -> {
              CompletionStage<String> result = hold(backend);
              MeshReplies.reply(replyTo, result);
              var unused =
                  result.thenCompose(value -> inspect(backend)).thenAccept(later::complete);
            });

    gate(id).complete("");

    get(answered);
    assertThat(get(later)).isEqualTo(ANN.call("own") + ANN.mdc());
  }

  @Test
  void callInTheHandlerAfterTheReplyHasItsOwnDeadline() throws Exception {
    CompletableFuture<String> later = new CompletableFuture<>();
    get(
        start(
            entity(""),
            ANN,
            (context, backend, replyTo) -> {
              replyTo.tell("accepted");
              var unused = inspect(backend).thenAccept(later::complete);
            }));

    assertThat(get(later)).isEqualTo(ANN.call("own") + ANN.mdc());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pipedResultKeepsItsContextWhenAnotherRequestFailsTheActor(boolean keyed) throws Exception {
    var pending =
        start(
            front(keyed),
            ANN,
            (context, backend, replyTo) ->
                context.pipeToSelf(
                    hold(backend), (value, failure) -> ContextServices.continueFor(replyTo)));
    var failing =
        run(
            front(keyed),
            BOB.options(DEADLINE),
            (context, backend, replyTo) -> {
              throw new IllegalStateException("expected by the test");
            });
    assertThatThrownBy(() -> get(failing)).hasMessageContaining("MESH-");

    gate(id).complete("");

    assertThat(get(pending)).isEqualTo(ANN.context());
  }

  @Test
  void callbackInRouteHasTheContextOfTheHttpRequest() throws Exception {
    assertThat(fetch("/chain"))
        .endsWith(ANN.mdc())
        .contains("trace=" + ANN.trace().traceId(), "request=request-1 deadline=inherited");
  }

  @Test
  void callbackOfABoundCallFromAnotherThreadHasTheMdcOfItsRequest() throws Exception {
    assertThat(fetch("/thread")).contains("request=request-1").endsWith(ANN.mdc());
  }

  private String fetch(String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(path))
            .version(HttpClient.Version.HTTP_1_1)
            .header("traceparent", ANN.trace().traceparent())
            .header("X-Request-Id", "request-1")
            .timeout(Duration.ofSeconds(30))
            .build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
  }
}
