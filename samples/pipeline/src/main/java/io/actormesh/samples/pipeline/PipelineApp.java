package io.actormesh.samples.pipeline;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import io.actormesh.throttle.stream.Admission;
import io.actormesh.throttle.stream.ConcurrencyLimit;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Demonstrates the throttling stages without a mesh. A burst of export jobs passes a rate limit,
 * which rejects the excess, and a concurrency limit, which protects the renderer.
 *
 * <p>With arguments, it runs the {@link Partner}, or a {@link Worker} that shares a quota with
 * other JVMs.
 */
public final class PipelineApp {

  private static final Rate EXPORT_RATE = Rate.perSecond(1).withBurst(8);
  private static final int MAX_CONCURRENT_RENDERS = 3;

  record Job(int id) {}

  sealed interface Result {}

  record Processed(Job job, String file) implements Result {}

  record Rejected(Job job, String limit, Duration retryAfter) implements Result {}

  private PipelineApp() {}

  /**
   * Returns a flow that emits one result per job, in the order of the jobs.
   *
   * @param clock a monotonic clock in nanoseconds
   * @param renderer renders a job without blocking, and completes with the name of the file
   */
  static Flow<Job, Result, NotUsed> exports(
      LongSupplier clock, Function<Job, CompletionStage<String>> renderer) {
    // A job that exceeds the concurrency limit waits, which backpressures the source.
    Limiter renders = new ConcurrencyLimiter("renders", new FixedLimit(MAX_CONCURRENT_RENDERS));
    Flow<Job, Result, NotUsed> rendering =
        ConcurrencyLimit.flow(
            renders, clock, job -> renderer.apply(job).thenApply(file -> new Processed(job, file)));

    // A job that exceeds the rate limit is rejected and never reaches the renderer.
    Limiter rate = new RateLimiter("exports", EXPORT_RATE, clock.getAsLong());
    return Admission.<Job, Result>bidi(
            rate, clock, (job, refused) -> new Rejected(job, refused.limit(), refused.retryAfter()))
        .join(rendering);
  }

  /** Simulates a remote renderer that needs 100 ms per job. */
  private static CompletionStage<String> render(Job job) {
    return CompletableFuture.supplyAsync(
        () -> "report-" + job.id() + ".pdf", CompletableFuture.delayedExecutor(100, MILLISECONDS));
  }

  private static void print(Result result) {
    if (result instanceof Processed processed) {
      System.out.printf("job %d: processed, %s%n", processed.job().id(), processed.file());
    } else if (result instanceof Rejected rejected) {
      System.out.printf(
          "job %d: rejected by the limit '%s', retry in %d ms%n",
          rejected.job().id(), rejected.limit(), rejected.retryAfter().toMillis());
    }
  }

  public static void main(String[] args) throws IOException {
    if (args.length == 0) {
      runExports();
    } else if (args.length == 2 && args[0].equals("partner")) {
      Partner.run(Integer.parseInt(args[1]));
    } else if (args.length == 2 && args[0].equals("worker")) {
      Worker.run(URI.create(args[1]));
    } else {
      System.err.println("Usage: java -jar pipeline.jar [partner PORT | worker PARTNER_URL]");
      System.exit(2);
    }
  }

  private static void runExports() {
    ActorSystem system = ActorSystem.create("pipeline");
    try {
      Source.range(1, 10)
          .map(Job::new)
          .via(exports(System::nanoTime, PipelineApp::render))
          .runForeach(PipelineApp::print, system)
          .toCompletableFuture()
          .join();
    } finally {
      system.terminate();
    }
  }
}
