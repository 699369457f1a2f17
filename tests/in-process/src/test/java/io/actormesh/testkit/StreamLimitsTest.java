package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.CallCancelled;
import io.actormesh.runtime.failure.Draining;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Overloaded;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EndlessStreams.Command;
import io.actormesh.testkit.EndlessStreams.Drop;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the limits, timeouts and lifecycle of streams. Node 0 hosts the service. Each test calls it
 * both locally from node 0 and over a link from node 1.
 */
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh {
          drain { quiet-period = 0 s, stream-patience = 500 ms }
          link.stream.subscribe-timeout = 500 ms
          services.faucet {
            throttle.instance-streams = 3
            restart { min-backoff = 10 ms, max-backoff = 50 ms }
          }
        }
        """)
@Tag("extended")
class StreamLimitsTest {

  private static ActorTestKit kit;
  private static Materializer materializer;

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.host(EndlessStreams.CONTRACT, EndlessStreams::create);
    }
  }

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create();
    materializer = Materializer.matFromSystem(kit.system());
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  @BeforeEach
  void closeAllStreams(MeshCluster mesh) {
    EndlessStreams.completeAll();
    await().atMost(20, SECONDS).until(() -> openStreamCount(mesh) == 0);
    EndlessStreams.reset();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void instanceRejectsStreamsAboveLimit(int callerIndex, MeshCluster mesh) throws Exception {
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);
    List<CompletionStage<Done>> running = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      running.add(openStream(faucet));
    }

    Overloaded rejected = failureOf(faucet.ask(EndlessStreams.Flow::new), Overloaded.class);

    assertThat(rejected.code()).isEqualTo(FailureCode.TOO_MANY_STREAMS);
    assertThat(rejected.started()).isEqualTo(Started.NO);
    assertThat(faucet.<String>ask(EndlessStreams.Name::new)).succeedsWithin(20, SECONDS);
    String page = get(mesh.node(1), "/mesh/v1/services/faucet");
    assertThat(page).contains("\"streamsOpen\" : 3");
    EndlessStreams.completeAll();
    for (CompletionStage<Done> each : running) {
      assertThat(each.toCompletableFuture()).succeedsWithin(20, SECONDS);
    }
    await().atMost(20, SECONDS).until(() -> openStreamCount(mesh) == 0);
    assertThat(get(mesh.node(1), "/mesh/v1/services/faucet")).contains("\"streamsOpen\" : 0");
    assertThat(faucet.<Source<Drop, NotUsed>>ask(EndlessStreams.Flow::new))
        .succeedsWithin(20, SECONDS);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void unreadReplyStreamIsCanceledAfterTimeout(int callerIndex, MeshCluster mesh) throws Exception {
    Source<Drop, NotUsed> unread =
        mesh.node(callerIndex)
            .asService()
            .client(EndlessStreams.CONTRACT)
            .<Source<Drop, NotUsed>>ask(EndlessStreams.Flow::new)
            .get(20, SECONDS);

    await()
        .atMost(20, SECONDS)
        .until(
            () -> EndlessStreams.MATERIALIZED.get() == 1 && EndlessStreams.TERMINATED.get() == 1);

    await().atMost(20, SECONDS).until(() -> openStreamCount(mesh) == 0);
    CallCancelled failure =
        failureOf(unread.runWith(Sink.ignore(), materializer), CallCancelled.class);
    assertThat(failure.code()).isEqualTo(FailureCode.STREAM_UNREAD);
    assertThat(EndlessStreams.MATERIALIZED).hasValue(1);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void unreadRequestStreamIsCanceledAfterTimeout(int callerIndex, MeshCluster mesh)
      throws Exception {
    AtomicInteger materializations = new AtomicInteger();
    AtomicInteger terminations = new AtomicInteger();
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);

    faucet
        .<String>ask(
            r ->
                new EndlessStreams.Keep(
                    EndlessStreams.counted(Source.never(), materializations, terminations), r))
        .get(20, SECONDS);

    await().atMost(20, SECONDS).until(() -> openStreamCount(mesh) == 0 && terminations.get() == 1);
    String late = faucet.<String>ask(EndlessStreams.Late::new).get(20, SECONDS);
    assertThat(late).contains("MESH-STREAM-UNREAD");
    assertThat(materializations).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void cancellationByConsumerStopsProducer(int callerIndex, MeshCluster mesh) throws Exception {
    Source<Drop, NotUsed> unwanted =
        mesh.node(callerIndex)
            .asService()
            .client(EndlessStreams.CONTRACT)
            .<Source<Drop, NotUsed>>ask(EndlessStreams.Flow::new)
            .get(20, SECONDS);

    unwanted.runWith(Sink.cancelled(), materializer);

    await()
        .atMost(20, SECONDS)
        .until(() -> EndlessStreams.TERMINATED.get() == 1 && openStreamCount(mesh) == 0);
    assertThat(metricValue(mesh.node(callerIndex), "mesh_call_streams_open")).isZero();
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void cancellationRacingWithReplyDoesNotLeakStreams(int callerIndex, MeshCluster mesh) {
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);
    int sent = 0;
    for (int i = 0; i < 300; i++) {
      MeshFuture<Source<Drop, NotUsed>> future = faucet.ask(EndlessStreams.Flow::new);
      sent++;
      // Vary the delay, so that the call is canceled at different points between sending the
      // request and just after the reply.
      for (int spin = 0; spin < i * 200 && !future.isDone(); spin++) {
        Thread.onSpinWait();
      }
      if (!future.cancel(true)) {
        var unused =
            catchThrowable(
                () ->
                    future
                        .thenApply(source -> source.runWith(Sink.cancelled(), materializer))
                        .join());
      }
    }

    await().atMost(20, SECONDS).until(() -> openStreamCount(mesh) == 0);
    await()
        .atMost(20, SECONDS)
        .until(() -> EndlessStreams.MATERIALIZED.get() == EndlessStreams.TERMINATED.get());
    assertThat(EndlessStreams.MATERIALIZED.get()).isLessThanOrEqualTo(sent);
    assertThat(EndlessStreams.MATERIALIZED.get()).isEqualTo(EndlessStreams.REPLIED.get());
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void streamSurvivesRestartOfInstance(int callerIndex, MeshCluster mesh) throws Exception {
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);
    CompletionStage<Done> independent = openStream(faucet);

    assertThat(catchThrowable(() -> faucet.<String>ask(EndlessStreams.Fail::new).get(20, SECONDS)))
        .hasMessageContaining("MESH-SERVICE-FAILED");

    await()
        .atMost(20, SECONDS)
        .ignoreExceptions()
        .until(() -> faucet.<String>ask(EndlessStreams.Name::new).get(20, SECONDS) != null);
    assertThat(independent.toCompletableFuture()).isNotDone();
    assertThat(metricValue(mesh.node(0), "mesh_instance_streams_open")).isEqualTo(1);
    EndlessStreams.completeAll();
    assertThat(independent.toCompletableFuture()).succeedsWithin(20, SECONDS);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void actorFedStreamFailsWhenActorStops(int callerIndex, MeshCluster mesh) throws Exception {
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);
    AtomicInteger seen = new AtomicInteger();
    CompletionStage<Done> fed =
        faucet
            .<Source<Drop, NotUsed>>ask(EndlessStreams.Fed::new)
            .get(20, SECONDS)
            .runForeach(drop -> seen.incrementAndGet(), materializer);
    await().atMost(20, SECONDS).until(() -> seen.get() == 1);

    var unused =
        catchThrowable(() -> faucet.<String>ask(EndlessStreams.Fail::new).get(20, SECONDS));

    MeshFailure failure = failureOf(fed, MeshFailure.class);
    assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(failure).hasMessageContaining("the actor has stopped");
    await()
        .atMost(20, SECONDS)
        .ignoreExceptions()
        .until(() -> faucet.<String>ask(EndlessStreams.Name::new).get(20, SECONDS) != null);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void withdrawalFailsReplyStreamsWithDraining(int callerIndex, MeshCluster mesh) throws Exception {
    CompletionStage<Done> running =
        openStream(mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT));
    MeshNode serving = mesh.node(0);

    serving.withdraw("faucet").toCompletableFuture().get(30, SECONDS);

    Draining failure = failureOf(running, Draining.class);
    assertThat(failure.started()).isEqualTo(Started.YES);
    await().untilAsserted(() -> assertThat(EndlessStreams.TERMINATED).hasValue(1));
    serving
        .host(EndlessStreams.CONTRACT, EndlessStreams::create)
        .toCompletableFuture()
        .get(30, SECONDS);
    mesh.awaitVisible("faucet", 1);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void withdrawalFailsRequestStreamThatIsReadAfterReply(int callerIndex, MeshCluster mesh)
      throws Exception {
    AtomicInteger materializations = new AtomicInteger();
    AtomicInteger terminations = new AtomicInteger();
    ServiceClient<Command> faucet =
        mesh.node(callerIndex).asService().client(EndlessStreams.CONTRACT);
    faucet
        .<String>ask(
            r ->
                new EndlessStreams.Keep(
                    EndlessStreams.counted(Source.never(), materializations, terminations), r))
        .get(20, SECONDS);
    MeshFuture<String> late = faucet.ask(EndlessStreams.Late::new);
    await().atMost(20, SECONDS).until(() -> materializations.get() == 1);

    mesh.node(0).withdraw("faucet").toCompletableFuture().get(30, SECONDS);

    assertThat(late.get(20, SECONDS)).contains("MESH-DRAINING");
    await().atMost(20, SECONDS).until(() -> terminations.get() == 1);
    mesh.node(0)
        .host(EndlessStreams.CONTRACT, EndlessStreams::create)
        .toCompletableFuture()
        .get(30, SECONDS);
    mesh.awaitVisible("faucet", 1);
  }

  /**
   * Opens a stream and waits for its first element. The returned stage completes when the stream
   * terminates.
   */
  private static CompletionStage<Done> openStream(ServiceClient<Command> faucet) throws Exception {
    AtomicInteger seen = new AtomicInteger();
    CompletionStage<Done> completion =
        faucet
            .<Source<Drop, NotUsed>>ask(EndlessStreams.Flow::new)
            .get(20, SECONDS)
            .runForeach(drop -> seen.incrementAndGet(), materializer);
    await().atMost(20, SECONDS).until(() -> seen.get() == 1);
    return completion;
  }

  /** Returns the sum of the open-stream gauges of the instance and of both ends of the link. */
  private static int openStreamCount(MeshCluster mesh) throws IOException, InterruptedException {
    return metricValue(mesh.node(0), "mesh_instance_streams_open")
        + metricValue(mesh.node(0), "mesh_link_open_streams")
        + metricValue(mesh.node(1), "mesh_link_open_streams");
  }

  private static int metricValue(MeshNode node, String name)
      throws IOException, InterruptedException {
    return (int)
        get(node, "/metrics")
            .lines()
            .filter(line -> line.startsWith(name))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .sum();
  }

  private static String get(MeshNode node, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static <F extends MeshFailure> F failureOf(CompletionStage<?> completion, Class<F> type) {
    Throwable thrown = catchThrowable(() -> completion.toCompletableFuture().get(30, SECONDS));
    assertThat(thrown).isInstanceOf(ExecutionException.class).cause().isInstanceOf(type);
    return type.cast(requireNonNull(thrown.getCause()));
  }
}
