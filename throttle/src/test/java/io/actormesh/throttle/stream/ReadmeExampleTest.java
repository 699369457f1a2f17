package io.actormesh.throttle.stream;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the example in {@code throttle/README.md}. */
class ReadmeExampleTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  @Test
  void twoStreamsShareOneRate() throws Exception {
    ActorSystem system = STREAMS.system;
    long start = System.nanoTime();

    Limiter partner = new RateLimiter("partner", Rate.perSecond(100).withBurst(10), start);
    Flow<Integer, Integer, NotUsed> limit = RateLimit.flow(partner, System::nanoTime);
    Source<Integer, NotUsed> orders = Source.range(1, 30).via(limit);
    Source<Integer, NotUsed> refunds = Source.range(31, 60).via(limit);
    CompletionStage<List<Integer>> sent = orders.merge(refunds).runWith(Sink.seq(), system);

    // Nothing is dropped, and the 50 elements after the burst take half a second.
    assertThat(sent.toCompletableFuture().get(20, SECONDS)).hasSize(60);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(490));
  }
}
