package io.actormesh.it;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.Numbers.Counted;
import io.actormesh.it.Numbers.Weight;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Consumes streams of the {@link Numbers} service from chosen nodes. */
final class NumberStreams implements AutoCloseable {

  /** The caller's setting, without which it would avoid a node whose first reply is slow. */
  static final String ROUND_ROBIN = "actormesh.services.numbers.balance.algorithm = round-robin";

  private static final long LAST = 100_000;
  private static final int PAUSE_AT = 10_000;
  private static final int PADDING = 1_000;
  private static final long MIB = 1024 * 1024;

  /**
   * The maximum number of elements in flight: the link's window on each side plus the read-ahead.
   */
  private static final long MAX_IN_FLIGHT = 2_000;

  private final MeshNode driver;
  private final ActorTestKit kit = ActorTestKit.create();

  NumberStreams(MeshNode driver) {
    this.driver = driver;
  }

  /**
   * Pauses a stream from the given node for 10 s, and asserts that neither side buffers it and that
   * no element is lost.
   *
   * @param onPause runs at the start of the pause
   */
  void assertPauseLosesNothing(String node, Runnable onPause) throws Exception {
    Weight before = memoryUsage(node);
    long heapBefore = Numbers.heapBytes();
    CompletableFuture<Done> paused = new CompletableFuture<>();
    CompletableFuture<Done> resume = new CompletableFuture<>();
    CompletionStage<Long> last = readFrom(node, paused, resume);
    paused.get(20, SECONDS);

    onPause.run();
    await()
        .during(Duration.ofSeconds(10))
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> memoryUsage(node).made() - before.made() <= PAUSE_AT + MAX_IN_FLIGHT);

    assertThat(memoryUsage(node).heapBytes() - before.heapBytes()).isLessThan(16 * MIB);
    assertThat(Numbers.heapBytes() - heapBefore).isLessThan(16 * MIB);
    resume.complete(Done.done());
    assertThat(last).succeedsWithin(60, SECONDS).isEqualTo(LAST);
    assertThat(memoryUsage(node).made() - before.made()).isEqualTo(LAST);
  }

  /** Opens a stream, and returns the name of the node that serves it. */
  String nextProducer() throws Exception {
    CompletionStage<Counted> first = numbers(1, 1, false).runWith(Sink.head(), kit.system());
    return first.toCompletableFuture().get(20, SECONDS).by();
  }

  /**
   * Consumes a stream from the given node and checks its order. Pauses at {@link #PAUSE_AT} until
   * {@code resume} completes.
   */
  private CompletionStage<Long> readFrom(
      String node, CompletableFuture<Done> paused, CompletableFuture<Done> resume)
      throws Exception {
    for (int i = 0; i < 200; i++) {
      CompletableFuture<String> servedBy = new CompletableFuture<>();
      CompletionStage<Long> last =
          numbers(LAST, PADDING, false)
              .takeWhile(number -> !servedBy.complete(number.by()) || number.by().equals(node))
              .mapAsync(1, number -> pauseAtThreshold(number, paused, resume))
              .runFold(0L, NumberStreams::assertNext, kit.system());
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

  private Source<Counted, NotUsed> numbers(long last, int padding, boolean keepOpen)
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
  CompletionStage<Done> idleStreamFrom(String node) throws Exception {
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

  private Weight memoryUsage(String node) throws Exception {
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

  /** Waits until a stream has failed, and returns the cause. */
  static MeshFailure failure(CompletionStage<?> end, Duration limit) {
    Throwable thrown =
        catchThrowable(() -> end.toCompletableFuture().get(limit.toSeconds(), SECONDS));
    assertThat(thrown).hasCauseInstanceOf(MeshFailure.class);
    return (MeshFailure) requireNonNull(thrown.getCause());
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
