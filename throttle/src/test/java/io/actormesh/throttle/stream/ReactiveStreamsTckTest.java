package io.actormesh.throttle.stream;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.PublisherVerification;
import org.reactivestreams.tck.TestEnvironment;

/**
 * Runs the required publisher rules of the Reactive Streams TCK on each stage. The TCK's methods
 * are TestNG tests, which this class invokes as dynamic JUnit tests.
 *
 * <p>Rule 3.13 is omitted. It concerns the subscriber, which only Pekko's sink references, and its
 * test forces a full garbage collection that pauses all other tests in the JVM.
 */
@Tag("full")
class ReactiveStreamsTckTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private static final ByteString ELEMENT = ByteString.fromString("x");

  @TestFactory
  @Execution(ExecutionMode.CONCURRENT)
  Stream<DynamicContainer> stagesFollowSpecification() {
    return Stream.of(
        verify("RateLimit", () -> RateLimit.flow(rate(), System::nanoTime)),
        verify(
            "ConcurrencyLimit.flow",
            () -> ConcurrencyLimit.flow(two(), System::nanoTime, ReactiveStreamsTckTest::echo)),
        verify(
            "ConcurrencyLimit.unordered",
            () ->
                ConcurrencyLimit.unordered(two(), System::nanoTime, ReactiveStreamsTckTest::echo)),
        verify(
            "Admission",
            () ->
                Admission.<ByteString, ByteString>bidi(
                        rate(), System::nanoTime, (request, refused) -> request)
                    .join(Flow.<ByteString>create())),
        verify("ByteLimit", () -> ByteLimit.flow(Long.MAX_VALUE)));
  }

  /** Returns a limiter that delays or rejects the third element of a stream. */
  private static Limiter rate() {
    return new RateLimiter("rate", Rate.perSecond(2000).withBurst(2), System.nanoTime());
  }

  private static Limiter two() {
    return new ConcurrencyLimiter("concurrency", new FixedLimit(2));
  }

  private static CompletionStage<ByteString> echo(ByteString element) {
    return CompletableFuture.supplyAsync(() -> element, STREAMS.system.dispatcher());
  }

  private static DynamicContainer verify(
      String name, Supplier<Flow<ByteString, ByteString, NotUsed>> stage) {
    return dynamicContainer(
        name,
        Arrays.stream(PublisherVerification.class.getMethods())
            .filter(rule -> rule.getName().matches("(required|stochastic)_.*"))
            .filter(rule -> !rule.getName().contains("_spec313_"))
            .sorted(Comparator.comparing(Method::getName))
            .map(rule -> dynamicTest(name + " " + rule.getName(), () -> run(rule, stage))));
  }

  private static void run(Method rule, Supplier<Flow<ByteString, ByteString, NotUsed>> stage)
      throws Throwable {
    try {
      rule.invoke(new Verification(stage));
    } catch (InvocationTargetException failure) {
      throw failure.getTargetException();
    }
  }

  private static final class Verification extends PublisherVerification<ByteString> {

    private static final long TIMEOUT_MILLIS = 10_000;
    private static final long NO_SIGNALS_MILLIS = 20;

    /** The TCK 1.0.4 checks for an expected error only once, after this time. */
    private static final long POLL_MILLIS = 2000;

    private final Supplier<Flow<ByteString, ByteString, NotUsed>> stage;

    Verification(Supplier<Flow<ByteString, ByteString, NotUsed>> stage) {
      super(new TestEnvironment(TIMEOUT_MILLIS, NO_SIGNALS_MILLIS, POLL_MILLIS));
      this.stage = stage;
    }

    @Override
    public Publisher<ByteString> createPublisher(long elements) {
      return publish(Source.repeat(ELEMENT).take(elements));
    }

    @Override
    public Publisher<ByteString> createFailedPublisher() {
      return publish(Source.failed(new IllegalStateException("source")));
    }

    private Publisher<ByteString> publish(Source<ByteString, NotUsed> source) {
      return source
          .via(stage.get())
          .runWith(Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), STREAMS.system);
    }
  }
}
