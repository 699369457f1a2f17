package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.it.Numbers.Counted;
import io.actormesh.it.Numbers.Weight;
import io.actormesh.runtime.failure.Draining;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests streams between two JVMs when the consumer pauses and when the producer's node drains or
 * crashes.
 */
@JvmMeshTest(ProbeNode.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@StartsJvms
class StreamFaultsTest {

  private static final long LAST = 100_000;
  private static final int PAUSE_AT = 10_000;
  private static final int PADDING = 1_000;
  private static final long MIB = 1024 * 1024;

  /**
   * The maximum number of elements in flight: the link's window on each side plus the read-ahead.
   */
  private static final long MAX_IN_FLIGHT = 2_000;

  private static List<JvmNode> nodes;
  private static MeshNode driver;
  private static ActorTestKit kit;

  @BeforeAll
  static void start(JvmMesh mesh) {
    nodes = Driver.start(mesh, mesh.node("first"), mesh.node("second"));
    // The tests need streams from both nodes, but the default avoids one whose first reply is slow.
    driver =
        Driver.start(
            mesh,
            ProbeNode.builder(Driver.NAME),
            "none",
            ConfigFactory.parseString("actormesh.services.numbers.balance.algorithm = round-robin")
                .withFallback(ConfigFactory.load("it")));
    kit = ActorTestKit.create();
  }

  @AfterAll
  static void stop() throws Exception {
    kit.shutdownTestKit();
    Driver.kill(driver);
  }

  @Tag("full")
  @Test
  @Order(1)
  void pausedConsumerLosesNothingAndDrainFailsStreamWithDraining() throws Exception {
    CompletionStage<Done> endOfSecond = idleStreamFrom("second");
    Weight before = memoryUsage("first");
    long heapBefore = Numbers.heapBytes();
    CompletableFuture<Done> paused = new CompletableFuture<>();
    CompletableFuture<Done> resume = new CompletableFuture<>();
    CompletionStage<Long> last = readFrom("first", paused, resume);
    paused.get(20, SECONDS);

    nodes.get(1).sigterm();
    await()
        .during(Duration.ofSeconds(10))
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> memoryUsage("first").made() - before.made() <= PAUSE_AT + MAX_IN_FLIGHT);

    assertThat(memoryUsage("first").heapBytes() - before.heapBytes()).isLessThan(16 * MIB);
    assertThat(Numbers.heapBytes() - heapBefore).isLessThan(16 * MIB);
    resume.complete(Done.done());
    assertThat(last).succeedsWithin(60, SECONDS).isEqualTo(LAST);
    assertThat(memoryUsage("first").made() - before.made()).isEqualTo(LAST);
    assertThat(failure(endOfSecond, Duration.ofSeconds(40))).isInstanceOf(Draining.class);
    assertThat(numbers(1, 1, false).runWith(Sink.head(), kit.system()))
        .succeedsWithin(20, SECONDS)
        .extracting(Counted::by)
        .isEqualTo("first");
    nodes.get(1).awaitEnd(Duration.ofSeconds(40));
  }

  @Test
  @Order(2)
  void streamFromKilledNodeFailsImmediatelyWithEndpointLost() throws Exception {
    CompletionStage<Done> end = idleStreamFrom("first");

    nodes.get(0).kill9();

    MeshFailure failure = failure(end, Duration.ofSeconds(5));
    assertThat(failure).isInstanceOf(EndpointLost.class);
    assertThat(failure.code()).isEqualTo(FailureCode.ENDPOINT_LOST);
    assertThat(failure.started()).isEqualTo(Started.YES);
  }

  /**
   * Consumes a stream from the given node and checks its order. Pauses at {@link #PAUSE_AT} until
   * {@code resume} completes.
   */
  private static CompletionStage<Long> readFrom(
      String node, CompletableFuture<Done> paused, CompletableFuture<Done> resume)
      throws Exception {
    for (int i = 0; i < 200; i++) {
      CompletableFuture<String> servedBy = new CompletableFuture<>();
      CompletionStage<Long> last =
          numbers(LAST, PADDING, false)
              .takeWhile(number -> !servedBy.complete(number.by()) || number.by().equals(node))
              .mapAsync(1, number -> pauseAtThreshold(number, paused, resume))
              .runFold(0L, StreamFaultsTest::assertNext, kit.system());
      if (servedBy.get(20, SECONDS).equals(node)) {
        return last;
      }
    }
    throw new AssertionError("None of 200 streams was served by " + node);
  }

  private static CompletionStage<Counted> pauseAtThreshold(
      Counted number, CompletableFuture<Done> paused, CompletableFuture<Done> resume) {
    if (number.value() < PAUSE_AT) {
      return CompletableFuture.completedFuture(number);
    }
    paused.complete(Done.done());
    return resume.thenApply(done -> number);
  }

  private static long assertNext(long last, Counted number) {
    assertThat(number.value()).isEqualTo(last + 1);
    return number.value();
  }

  private static Source<Counted, NotUsed> numbers(long last, int padding, boolean keepOpen)
      throws Exception {
    return driver
        .asService()
        .client(Numbers.CONTRACT)
        .<Source<Counted, NotUsed>>ask(r -> new Numbers.Count(last, padding, keepOpen, r))
        .get(20, SECONDS);
  }

  /**
   * Opens a stream from the given node that stays idle after its first element, and returns its
   * completion.
   */
  private static CompletionStage<Done> idleStreamFrom(String node) throws Exception {
    for (int i = 0; i < 200; i++) {
      CompletableFuture<Counted> first = new CompletableFuture<>();
      CompletionStage<Done> end =
          numbers(1, 1, true)
              .takeWhile(number -> first.complete(number) && number.by().equals(node))
              .runWith(Sink.ignore(), kit.system());
      if (first.get(20, SECONDS).by().equals(node)) {
        return end;
      }
    }
    throw new AssertionError("None of 200 streams was served by " + node);
  }

  private static Weight memoryUsage(String node) throws Exception {
    for (int i = 0; i < 200; i++) {
      Weight weight =
          driver
              .asService()
              .client(Numbers.CONTRACT)
              .<Weight>ask(Numbers.Weigh::new)
              .get(20, SECONDS);
      if (weight.of().equals(node)) {
        return weight;
      }
    }
    throw new AssertionError("None of 200 calls was served by " + node);
  }

  private static MeshFailure failure(CompletionStage<?> end, Duration limit) {
    Throwable thrown =
        catchThrowable(() -> end.toCompletableFuture().get(limit.toSeconds(), SECONDS));
    assertThat(thrown).hasCauseInstanceOf(MeshFailure.class);
    return (MeshFailure) java.util.Objects.requireNonNull(thrown.getCause());
  }
}
