package io.actormesh.testkit;

import static io.actormesh.testkit.TwoClusters.setPolicy;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.remote.ClusterProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests streaming calls that fail over from east to west. */
@Tag("full")
class MultiClusterStreamsTest {

  /** An upper bound for the small elements in all buffers between a producer and its reader. */
  private static final int MAX_BUFFERED = 3000;

  @TempDir private static Path folder;
  private static TwoClusters clusters;

  @BeforeAll
  static void start() throws Exception {
    clusters = new TwoClusters(folder);
    awaitWest();
  }

  @AfterAll
  static void stop() {
    clusters.close();
  }

  @AfterEach
  void reset() throws Exception {
    setPolicy(clusters.east, "feed", "");
    setPolicy(clusters.west, "feed", "");
    awaitWest();
    clusters.feed.events.clear();
    clusters.feed.produced.set(0);
  }

  private static void awaitWest() {
    await().ignoreExceptions().until(() -> get(sum(Source.single(1))) == 1);
  }

  private static ActorSystem<?> system() {
    return clusters.east.node(0).system();
  }

  private static ServiceClient<StreamDepot.Command> feed() {
    return clusters.east.client(StreamDepot.CONTRACT);
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }

  private static MeshFailure failureOf(CompletionStage<?> stage) throws Exception {
    Throwable failure = requireNonNull(get(stage.handle((value, thrown) -> thrown)), "No failure");
    return (MeshFailure)
        requireNonNull(failure instanceof CompletionException ? failure.getCause() : failure);
  }

  private static CompletableFuture<Source<Integer, NotUsed>> count(int last, boolean fail) {
    return feed().ask(replyTo -> new StreamDepot.Count(last, fail, replyTo));
  }

  private static CompletableFuture<Long> sum(Source<Integer, NotUsed> numbers) {
    return feed().ask(replyTo -> new StreamDepot.Sum(numbers, replyTo));
  }

  private static CompletionStage<List<String>> echo(List<String> lines) {
    return feed()
        .<Source<String, NotUsed>>ask(replyTo -> new StreamDepot.Echo(Source.from(lines), replyTo))
        .thenCompose(echoed -> echoed.runWith(Sink.seq(), system()));
  }

  private static void awaitEvent(String text) {
    await().untilAsserted(() -> assertThat(clusters.feed.events).anyMatch(e -> e.contains(text)));
  }

  /** Waits until the counter has stopped growing, and returns its value. */
  private static long settled(AtomicLong counter) {
    AtomicLong previous = new AtomicLong(-1);
    await()
        .during(Duration.ofMillis(300))
        .until(() -> previous.getAndSet(counter.get()) == counter.get());
    return counter.get();
  }

  @Test
  void everyKindOfStreamFailsOverWithBothCodecs() throws Exception {
    List<String> lines = List.of("Grüße", "", "x".repeat(900_000), "y".repeat(600_000), "end");
    for (String codec : List.of("cbor", "kryo")) {
      setPolicy(clusters.east, "feed", "codec = " + codec);

      assertThat(get(get(count(20_000, false)).runWith(Sink.seq(), system())))
          .isEqualTo(IntStream.rangeClosed(1, 20_000).boxed().toList());
      assertThat(get(sum(Source.range(1, 20_000)))).isEqualTo(200_010_000L);
      assertThat(get(sum(Source.empty()))).isZero();
      assertThat(get(echo(lines)).equals(lines)).isTrue();
      assertThat(get(echo(List.of()))).isEmpty();
    }
  }

  @Test
  void slowReaderBackpressuresTheProducerAndItsCancellationStopsIt() throws Exception {
    SinkQueueWithCancel<Integer> reader =
        get(count(Integer.MAX_VALUE, false)).runWith(Sink.queue(), system());
    assertThat(get(reader.pull())).contains(1);
    assertThat(settled(clusters.feed.produced)).isLessThan(MAX_BUFFERED);

    reader.cancel();

    awaitEvent("count ended");
  }

  @Test
  void requestStreamOutlivesTheReplyAndIsBackpressured() throws Exception {
    AtomicLong produced = new AtomicLong();
    Source<Integer, NotUsed> numbers = Source.repeat(0).map(n -> (int) produced.incrementAndGet());

    get(feed().<String>ask(replyTo -> new StreamDepot.Sample(3, numbers, replyTo)));

    awaitEvent("read 3");
    assertThat(settled(produced)).isLessThan(MAX_BUFFERED);
  }

  @Test
  void manyCanceledStreamsDoNotDisturbOtherCalls() throws Exception {
    for (int round = 0; round < 6; round++) {
      List<CompletionStage<Integer>> heads = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        heads.add(count(100_000, false).thenCompose(all -> all.runWith(Sink.head(), system())));
      }
      for (CompletionStage<Integer> head : heads) {
        assertThat(get(head)).isEqualTo(1);
      }
    }
    await().until(() -> clusters.feed.events.stream().filter("count ended"::equals).count() == 600);
  }

  @Test
  void producerFailureReachesTheReaderInTheOtherCluster() throws Exception {
    List<Integer> received = new CopyOnWriteArrayList<>();

    MeshFailure failure = failureOf(get(count(3, true)).runForeach(received::add, system()));
    get(sum(Source.failed(new IllegalStateException("no input"))));

    assertThat(received).containsExactly(1, 2, 3);
    assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(failure.started()).isEqualTo(Started.YES);
    awaitEvent("MESH-ARGUMENT-FAILED");
  }

  @Test
  void callFailureKeepsItsCodeAndStatus() throws Exception {
    MeshFailure rejected =
        failureOf(feed().<Long>askWithStatus(to -> new StreamDepot.Reject(Source.repeat(1), to)));
    setPolicy(clusters.west, "feed", "throttle { rate = 1, burst = 1 }");
    MeshFailure limited =
        await().ignoreExceptions().until(() -> failureOf(sum(Source.empty())), failure -> true);

    assertThat(rejected.code()).isEqualTo(FailureCode.REJECTED);
    assertThat(rejected.detail().message()).isEqualTo("closed");
    assertThat(limited.code()).isEqualTo(FailureCode.RATE_LIMIT);
    assertThat(limited.started()).isEqualTo(Started.NO);
    assertThat(limited.retryAfter()).isPresent();
    assertThat(limited.detail().limit().orElseThrow().rate()).isTrue();
  }

  @Test
  void elementsAreLimitedByMaxPayload() throws Exception {
    setPolicy(clusters.east, "feed", "max-payload = 2 KiB");
    setPolicy(clusters.west, "feed", "max-payload = 1 KiB");

    assertThat(failureOf(echo(List.of("x".repeat(1500))))).hasMessageContaining("max-payload");
  }

  @Test
  void deadlineEndsTheCallButNotAnOpenReplyStream() throws Exception {
    ServiceClient<StreamDepot.Command> hurried = feed().withDeadline(Duration.ofSeconds(2));
    Source<Integer, NotUsed> numbers =
        get(hurried.ask(to -> new StreamDepot.Count(5000, false, to)));
    SinkQueueWithCancel<Integer> reader = numbers.runWith(Sink.queue(), system());

    MeshFailure failure =
        failureOf(hurried.<Long>ask(to -> new StreamDepot.Sum(Source.never(), to)));

    assertThat(failure.code()).isEqualTo(FailureCode.DEADLINE);
    for (int i = 1; i <= 5000; i++) {
      assertThat(get(reader.pull())).contains(i);
    }
  }

  @Test
  void requestStreamThatProgressesOutlastsTheDeadline() throws Exception {
    setPolicy(clusters.east, "feed", "deadline = 4 s");

    CompletableFuture<Long> stalled = sum(Source.never());
    assertThat(get(sum(Source.range(1, 60).throttle(1, Duration.ofMillis(100))))).isEqualTo(1830);
    assertThat(failureOf(stalled)).hasMessageContaining("the caller's request stream");
  }

  @Test
  void cancellationOfTheCallReachesTheOtherCluster() throws Exception {
    setPolicy(clusters.east, "feed", "deadline = 5 m");
    setPolicy(clusters.west, "feed", "throttle.caller-in-flight = 1");
    CompletableFuture<Source<Integer, NotUsed>> call = feed().ask(StreamDepot.Hang::new);
    awaitEvent("hanging");
    assertThat(failureOf(sum(Source.empty())).code()).isEqualTo(FailureCode.CALLER_LIMIT);

    call.cancel(false);

    awaitWest();
  }

  @Test
  void unreadRequestStreamIsRetriedInTheLocalCluster() throws Exception {
    StreamDepot local = new StreamDepot();
    get(clusters.east.node(0).host(StreamDepot.CONTRACT, local::create));
    try {
      setPolicy(
          clusters.east, "feed", "routes = [{ split { cluster/local = 1, cluster/west = 9 } }]");
      setPolicy(clusters.west, "feed", "routes = [{ to = \"version:absent\", fallback = none }]");

      for (int i = 0; i < 10; i++) {
        assertThat(get(sum(Source.range(1, 100)))).isEqualTo(5050);
      }

      assertThat(local.events).hasSize(10);
    } finally {
      get(clusters.east.node(0).withdraw("feed"));
    }
  }

  @Test
  void onlyATrustedClusterMayOpenAStream() throws Exception {
    byte[] body = {1};

    assertThat(clusters.requestWest("customer", ClusterProtocol.STREAM_PATH, body).statusCode())
        .isEqualTo(403);
  }

  @Test
  void openStreamFailsWhenTheOtherClusterStops() throws Exception {
    CompletableFuture<String> first = new CompletableFuture<>();
    Source<String, NotUsed> lines = Source.single("a").concat(Source.never());
    CompletionStage<?> ended =
        get(feed().<Source<String, NotUsed>>ask(replyTo -> new StreamDepot.Echo(lines, replyTo)))
            .runForeach(first::complete, system());
    get(first);

    clusters.west.close();
    try {
      assertThat(failureOf(ended).code()).isIn(FailureCode.DRAINING, FailureCode.ENDPOINT_LOST);
    } finally {
      clusters.west = clusters.startWest();
    }
  }
}
