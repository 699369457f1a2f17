package io.actormesh.samples.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.samples.pipeline.PipelineApp.Job;
import io.actormesh.samples.pipeline.PipelineApp.Processed;
import io.actormesh.samples.pipeline.PipelineApp.Rejected;
import io.actormesh.samples.pipeline.PipelineApp.Result;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PipelineAppTest {

  private final ActorSystem system = ActorSystem.create("PipelineAppTest");
  private final BlockingQueue<Runnable> pendingRenders = new LinkedBlockingQueue<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger maxInFlight = new AtomicInteger();

  @AfterEach
  void shutDown() {
    TestKit.shutdownActorSystem(system);
  }

  @Test
  void rendersTheBurstThreeJobsAtATimeAndRejectsTheRest() throws InterruptedException {
    // The clock does not advance, so the rate limit admits exactly its burst of 8 jobs.
    CompletionStage<List<Result>> completion =
        Source.range(1, 10)
            .map(Job::new)
            .via(PipelineApp.exports(() -> 0L, this::render))
            .runWith(Sink.seq(), system);

    finishRenders(3);
    finishRenders(3);
    finishRenders(2);

    List<Result> results = completion.toCompletableFuture().join();
    assertThat(results).hasSize(10);
    assertThat(results.subList(0, 8))
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 8)
                .mapToObj(id -> new Processed(new Job(id), "file-" + id))
                .toList());
    assertThat(results.subList(8, 10).stream().map(Rejected.class::cast).map(Rejected::job))
        .containsExactly(new Job(9), new Job(10));
    assertThat(pendingRenders).isEmpty();
    assertThat(maxInFlight).hasValue(3);
  }

  private CompletionStage<String> render(Job job) {
    maxInFlight.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
    return CompletableFuture.supplyAsync(
        () -> {
          inFlight.decrementAndGet();
          return "file-" + job.id();
        },
        pendingRenders::add);
  }

  /** Waits until {@code count} renders are in flight, and completes them in reverse order. */
  private void finishRenders(int count) throws InterruptedException {
    Runnable[] renders = new Runnable[count];
    for (int i = count - 1; i >= 0; i--) {
      renders[i] = pendingRenders.take();
    }
    for (Runnable render : renders) {
      render.run();
    }
  }
}
