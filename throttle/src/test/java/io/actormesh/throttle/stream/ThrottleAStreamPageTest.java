package io.actormesh.throttle.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.ModuleFiles;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.QueueDelay;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compiles and runs the examples in {@code docs/how-to/throttle-a-stream.md}. */
class ThrottleAStreamPageTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private static <T> List<T> run(Source<T, NotUsed> source) throws Exception {
    return source
        .runWith(Sink.seq(), STREAMS.system)
        .toCompletableFuture()
        .get(20, TimeUnit.SECONDS);
  }

  private static CompletionStage<String> fetch(int id) {
    return CompletableFuture.completedFuture("item " + id);
  }

  @Test
  void limitsRate() throws Exception {
    Source<Integer, NotUsed> exports = Source.range(1, 30);

    // Allow 200 elements per second, with a burst of 20.
    Limiter limiter = new RateLimiter("exports", Rate.perSecond(200), System.nanoTime());
    Source<Integer, NotUsed> slower = exports.via(RateLimit.flow(limiter, System::nanoTime));

    long start = System.nanoTime();
    assertThat(run(slower)).hasSize(30);
    assertThat(System.nanoTime() - start).isGreaterThan(40_000_000);
  }

  @Test
  void limitsBandwidth() throws Exception {
    Source<String, NotUsed> lines = Source.range(1, 10).map(i -> "line " + i);

    Rate bandwidth = Rate.perSecond(1_000_000).withBurst(64_000);
    Limiter limiter = new RateLimiter("bytes", bandwidth, System.nanoTime());
    Source<String, NotUsed> slower =
        lines.via(RateLimit.flow(limiter, String::length, System::nanoTime));

    assertThat(run(slower)).hasSize(10);
  }

  @Test
  void adaptsParallelism() throws Exception {
    Source<Integer, NotUsed> ids = Source.range(1, 100);

    // The concurrency limit starts at 20 and adapts to the server, between 1 and 500.
    Limiter limiter =
        new ConcurrencyLimiter("fetches", new AdaptiveLimit(new QueueDelay(), 1, 20, 500));
    Source<String, NotUsed> items =
        ids.via(ConcurrencyLimit.flow(limiter, System::nanoTime, ThrottleAStreamPageTest::fetch));

    assertThat(run(items)).hasSize(100).startsWith("item 1", "item 2");
  }

  @Test
  void admitsRequestsWithinLimit() throws Exception {
    Flow<Integer, String, NotUsed> service = Flow.of(Integer.class).map(id -> "item " + id);

    Limiter limiter = new ConcurrencyLimiter("requests", new FixedLimit(100));
    Flow<Integer, String, NotUsed> guarded =
        Admission.<Integer, String>bidi(
                limiter,
                System::nanoTime,
                (id, refused) -> "busy, try again in " + refused.retryAfter())
            .join(service);

    assertThat(run(Source.range(1, 3).via(guarded))).startsWith("item 1");
  }

  @Test
  void allPageSnippetsAppearInThisFile() throws IOException {
    String page = Files.readString(ModuleFiles.path("../docs/how-to/throttle-a-stream.md"));
    String source =
        Files.readString(
            ModuleFiles.path(
                "src/test/java/io/actormesh/throttle/stream/ThrottleAStreamPageTest.java"));
    List<String> blocks =
        Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
            .matcher(page)
            .results()
            .map(block -> block.group(1))
            .toList();
    assertThat(blocks).hasSize(4).allSatisfy(block -> assertThat(source).contains(block));
  }
}
