package io.actormesh.throttle.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs seeded scripts through our stages and Pekko's operators, and compares all signals. */
@Tag("extended")
class PekkoParityTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private static final int SCRIPTS = 500;

  @ParameterizedTest(name = "ordered: {0}")
  @ValueSource(booleans = {true, false})
  void concurrencyLimitBehavesLikeMapAsync(boolean ordered) throws Exception {
    for (int seed = 0; seed < SCRIPTS; seed++) {
      // With a parallelism of 1, Pekko runs mapAsync as mapAsyncUnordered.
      int parallelism = (ordered ? 2 : 1) + seed % 5;
      Limiter limiter = new ConcurrencyLimiter("limit", new FixedLimit(parallelism));
      List<String> ours =
          runOperations(
              seed,
              (flow, work) ->
                  flow.via(
                      ordered
                          ? ConcurrencyLimit.flow(limiter, System::nanoTime, work)
                          : ConcurrencyLimit.unordered(limiter, System::nanoTime, work)));
      List<String> pekko =
          runOperations(
              seed,
              (flow, work) ->
                  ordered
                      ? flow.mapAsync(parallelism, work::apply)
                      : flow.mapAsyncUnordered(parallelism, work::apply));
      assertThat(ours).as("seed %d", seed).containsExactlyElementsOf(pekko);
      assertThat(limiter.inFlight()).as("permits after seed %d", seed).isZero();
    }
  }

  @Test
  void rateLimitBehavesLikeThrottle() throws Exception {
    int rate = 1_000_000_000;
    for (int seed = 0; seed < SCRIPTS; seed++) {
      int[] costs = new SplittableRandom(seed).ints(ScriptedStream.STEPS, -2, 30).toArray();
      Function<Integer, Integer> cost =
          element -> {
            if (costs[element] == -2) {
              throw new IllegalStateException("cost of " + element);
            }
            return costs[element] < 10 ? Math.min(0, costs[element]) : costs[element];
          };
      Limiter limiter = new RateLimiter("rate", Rate.perSecond(rate), System.nanoTime());
      Flow<Integer, Integer, NotUsed> ours =
          RateLimit.<Integer>flow(limiter, cost::apply, System::nanoTime);
      Flow<Integer, Integer, NotUsed> pekko =
          Flow.<Integer>create().throttle(rate, Duration.ofSeconds(1), cost::apply);
      assertThat(new ScriptedStream(seed).run(ours, STREAMS.system))
          .as("seed %d", seed)
          .containsExactlyElementsOf(new ScriptedStream(seed).run(pekko, STREAMS.system));
    }
  }

  private static List<String> runOperations(
      int seed,
      BiFunction<
              Flow<Integer, Integer, NotUsed>,
              Function<Integer, CompletionStage<Integer>>,
              Flow<Integer, Integer, NotUsed>>
          stage)
      throws Exception {
    ScriptedStream script = new ScriptedStream(seed);
    int[] kinds = new SplittableRandom(seed).ints(ScriptedStream.STEPS, 0, 40).toArray();
    List<CompletableFuture<Integer>> futures = new ArrayList<>();
    Function<Integer, CompletionStage<Integer>> work =
        element -> {
          CompletableFuture<Integer> future = new CompletableFuture<>();
          futures.add(future);
          return operation(element, kinds[element], future, script);
        };
    List<String> signals = script.run(stage.apply(Flow.create(), work), STREAMS.system);
    futures.forEach(future -> future.complete(-1));
    return signals;
  }

  // One kind of operation violates the contract by returning null.
  @SuppressWarnings("NullAway")
  private static CompletionStage<Integer> operation(
      int element, int kind, CompletableFuture<Integer> future, ScriptedStream script) {
    RuntimeException failure = new IllegalStateException("operation " + element);
    switch (kind) {
      case 0 -> throw failure;
      case 1 -> {
        return null;
      }
      case 2 -> future.completeExceptionally(failure);
      case 3, 4 -> future.complete(null);
      case 5, 6 -> script.later(() -> future.completeExceptionally(failure));
      case 7, 8, 9 -> script.later(() -> future.complete(null));
      case 10, 11, 12, 13, 14, 15, 16, 17 -> future.complete(element);
      default -> script.later(() -> future.complete(element));
    }
    return future;
  }
}
