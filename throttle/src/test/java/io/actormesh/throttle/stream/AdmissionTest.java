package io.actormesh.throttle.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.testkit.TestPublisher;
import org.apache.pekko.stream.testkit.TestSubscriber;
import org.apache.pekko.stream.testkit.javadsl.TestSink;
import org.apache.pekko.stream.testkit.javadsl.TestSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AdmissionTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private final ConcurrencyLimiter limiter = new ConcurrencyLimiter("workers", new FixedLimit(2));

  private final TestSubscriber.Probe<String> admitted;
  private final TestPublisher.Probe<String> responses;
  private final TestPublisher.Probe<String> requests;
  private final TestSubscriber.Probe<String> output;

  AdmissionTest() {
    BidiFlow<String, String, String, String, NotUsed> admission =
        Admission.bidi(
            limiter,
            System::nanoTime,
            (request, refused) -> request + ": " + refused.limit() + " " + refused.value());
    Flow<String, String, Pair<TestSubscriber.Probe<String>, TestPublisher.Probe<String>>> service =
        Flow.fromSinkAndSourceMat(
            TestSink.create(STREAMS.system), TestSource.create(STREAMS.system), Keep.both());
    var all =
        TestSource.<String>create(STREAMS.system)
            .viaMat(admission.join(service, Keep.right()), Keep.both())
            .toMat(TestSink.<String>create(STREAMS.system), Keep.both())
            .run(STREAMS.system);
    requests = all.first().first();
    admitted = all.first().second().first();
    responses = all.first().second().second();
    output = all.second();
  }

  @Test
  void emitsRejectionInOrderWithoutCallingService() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a").sendNext("b").sendNext("c");
    admitted.expectNext("a", "b");
    responses.sendNext("A").sendNext("B");
    output.expectNext("A", "B", "c: workers 2");
    requests.sendNext("d");
    admitted.expectNext("d");
    assertThat(limiter.inFlight()).isEqualTo(1);
    responses.sendNext("D");
    output.expectNext("D");
    assertThat(limiter.inFlight()).isZero();
  }

  @Test
  void responseAfterRejectionWaitsForDemand() {
    assertThat(limiter.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    assertThat(limiter.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    admitted.request(10);
    output.request(1);
    requests.sendNext("a");
    output.expectNext("a: workers 2");
    limiter.release(Work.ONE, Outcome.SUCCESS, 0, 0);
    requests.sendNext("b");
    admitted.expectNext("b");
    responses.sendNext("B");
    output.expectNoMessage(Streams.NO_MESSAGE_TIMEOUT);
    output.request(1);
    output.expectNext("B");
  }

  @Test
  void pullsNoRequestBeforeServiceSignalsDemand() {
    output.request(1);
    requests.ensureSubscription();
    admitted.ensureSubscription();
    assertThat(requests.pending()).isZero();
    admitted.request(1);
    assertThat(requests.expectRequest()).isPositive();
  }

  @Test
  void completesAfterLastResponse() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a").sendComplete();
    admitted.expectNext("a").expectComplete();
    responses.sendNext("A");
    output.expectNext("A").expectComplete();
  }

  @Test
  void earlyServiceCompletionCompletesStreamAndReleasesPermits() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a").sendNext("b");
    admitted.expectNext("a", "b");
    responses.sendNext("A").sendComplete();
    output.expectNext("A").expectComplete();
    requests.expectCancellation();
    await().until(() -> limiter.inFlight() == 0);
  }

  @Test
  void failuresPropagateThroughServiceAndReleasePermits() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a").sendError(new IllegalStateException("client"));
    admitted.expectNext("a");
    assertThat(admitted.expectError()).hasMessage("client");
    assertThat(limiter.inFlight()).isEqualTo(1);
    responses.sendError(new IllegalStateException("service"));
    assertThat(output.expectError()).hasMessage("service");
    await().until(() -> limiter.inFlight() == 0);
  }

  @Test
  void clientCancellationCancelsServiceAndReleasesPermits() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a");
    admitted.expectNext("a");
    output.cancel();
    responses.expectCancellation();
    requests.expectCancellation();
    admitted.expectComplete();
    await().until(() -> limiter.inFlight() == 0);
  }

  @Test
  void serviceCanRespondAfterCancelingItsInput() {
    admitted.request(10);
    output.request(10);
    requests.sendNext("a");
    admitted.expectNext("a");
    admitted.cancel();
    requests.expectCancellation();
    responses.sendNext("A");
    output.expectNext("A").expectComplete();
  }

  @Test
  void responseWithoutRequestFailsStream() {
    admitted.request(1);
    output.request(1);
    responses.sendNext("A");
    assertThat(output.expectError()).hasMessageContaining("response without a pending request");
  }

  @Test
  void pausedConsumerHoldsNoPermitsAndGetsResponsesBeforeFailure() {
    admitted.request(10);
    requests.sendNext("a").sendNext("b");
    admitted.expectNext("a", "b");
    responses.sendNext("A").sendNext("B");
    await().until(() -> limiter.inFlight() == 0);
    requests.sendNext("c");
    admitted.expectNext("c");
    responses.sendError(new IllegalStateException("service"));
    await().until(() -> limiter.inFlight() == 0);
    output.request(2);
    output.expectNext("A", "B");
    assertThat(output.expectError()).hasMessage("service");
  }

  @Test
  void pausedConsumerBackpressuresSource() {
    AtomicInteger pulled = new AtomicInteger();
    Flow<Integer, Integer, NotUsed> service =
        Flow.<Integer>create().mapAsync(2, CompletableFuture::completedFuture);
    var consumer =
        Source.range(1, 2000)
            .map(request -> pulled.incrementAndGet())
            .via(
                Admission.<Integer, Integer>bidi(limiter, System::nanoTime, (r, refused) -> -r)
                    .join(service))
            .runWith(TestSink.create(STREAMS.system), STREAMS.system);
    consumer.request(1).expectNext(1).expectNoMessage(Streams.NO_MESSAGE_TIMEOUT);
    await().until(() -> limiter.inFlight() == 0);
    assertThat(pulled.get()).isLessThan(10);
  }

  @Test
  void sourceFailureWithoutPendingRequestsFailsStream() {
    admitted.request(10);
    output.request(1);
    requests.sendNext("a").sendError(new IllegalStateException("client"));
    admitted.expectNext("a").expectError();
    responses.sendNext("A");
    output.expectNext("A");
    responses.sendError(new IllegalStateException("client"));
    assertThat(output.expectError()).hasMessage("client");
  }
}
