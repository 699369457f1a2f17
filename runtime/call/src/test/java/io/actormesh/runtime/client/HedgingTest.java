package io.actormesh.runtime.client;

import static io.actormesh.runtime.client.HedgedService.DELAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.InstanceState;
import io.actormesh.runtime.client.TestContract.Done;
import io.actormesh.runtime.client.TestContract.Run;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.telemetry.EdgeSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests hedging on the client's call path, in virtual time. */
class HedgingTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private static final Duration LONG = Duration.ofSeconds(1);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static HedgedService service(String policy) {
    return new HedgedService(KIT.system(), 4, policy);
  }

  @Test
  void hedgeWinsAndTheCanceledLoserIsNotAFailure() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reply(1);

    assertThat(service.instance(1)).isNotEqualTo(service.instance(0));
    assertThat(call).isCompletedWithValue(new Done(service.instance(1)));
    assertThat(service.stats()).extracting("sent", "won", "canceled").containsOnly(1L);
    assertThat(service.clients.failureCounts()).isEmpty();
    assertThat(service.clients.edges()).extracting(EdgeSnapshot::failed).containsOnly(0L);
    assertThat(service.clients.edges()).extracting(EdgeSnapshot::inFlight).containsOnly(0L);
    assertThat(service.clients.clients.retriesLeft("errands")).isEqualTo(99);
  }

  @Test
  void primaryWinsAndNoFurtherHedgeIsSent() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reply(0);
    service.clients.advance(LONG);

    assertThat(call).isCompletedWithValue(new Done(service.instance(0)));
    assertThat(service.stats()).extracting("sent", "won", "canceled").containsExactly(1L, 0L, 1L);
  }

  @Test
  void hedgesGoToDistinctEndpointsUpToMaxAttempts() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.call();
    service.clients.advance(LONG);

    assertThat(service.attempts).extracting(InboundCall::attempt).containsExactly(1, 2, 3);
    assertThat(service.attempts).extracting(InboundCall::instance).doesNotHaveDuplicates();
    call.cancel(false);
    assertThat(service.clients.edges()).extracting(EdgeSnapshot::inFlight).containsOnly(0L);
  }

  @Test
  void callWithoutHedgingSchedulesNothing() {
    TestClients clients =
        new TestClients(KIT.system(), "errands.idempotent = on").instances(InstanceState.READY);
    for (int i = 0; i < 200; i++) {
      assertThat(clients.call(LONG)).isCompleted();
    }
    assertThat(clients.timers()).isZero();
    assertThat(clients.clients.hedging().stats()).isEmpty();
    assertThat(clients.explain().hedging()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"idempotent = off, not_idempotent", "max-attempts = 1, max_attempts"})
  void excludedOperationIsNeverHedged(String policy, String reason) {
    HedgedService service = service(policy);
    var unused = service.slowCall();

    assertThat(service.attempts).hasSize(1);
    assertThat(service.stats().skipped()).containsOnlyKeys(reason);
    assertThat(service.clients.explain().hedging()).contains("not hedged, because");
  }

  @Test
  void sessionsAndCallsOnBehalfOfRetriesAreNotHedged() {
    HedgedService service = service("");
    ServiceClient<TestContract.Command> session =
        service.clients.clients.client(TestContract.CONTRACT).inSession("");
    var unused = session.<Done>ask(replyTo -> new Run("", replyTo));
    var unusedNested = service.clients.nestedCall(2, LONG);
    service.clients.advance(DELAY);

    assertThat(service.attempts).hasSize(2);
    assertThat(service.stats().skipped()).containsOnly(entry("session", 1L), entry("nested", 1L));
  }

  @Test
  void failedHedgeDoesNotFailTheCall() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reject(1, RefusalReason.FAILED);
    service.clients.advance(LONG);
    service.reply(0);

    assertThat(service.attempts).hasSize(2);
    assertThat(call).isCompletedWithValue(new Done(service.instance(0)));
  }

  @Test
  void hedgeReplacesAPrimaryThatADrainingNodeRejects() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reject(0, RefusalReason.DRAINING);
    service.reply(1);

    assertThat(service.attempts).hasSize(2);
    assertThat(call).isCompletedWithValue(new Done(service.instance(1)));
  }

  @Test
  void reroutedCallIsStillHedged() {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.call();
    service.reject(0, RefusalReason.DRAINING);
    service.clients.advance(DELAY);
    service.reply(2);

    assertThat(service.attempts).extracting(InboundCall::instance).doesNotHaveDuplicates();
    assertThat(call).isCompletedWithValue(new Done(service.instance(2)));
  }

  @Test
  void callIsRetriedOnceAllConcurrentAttemptsHaveFailed() throws Exception {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reject(1, RefusalReason.QUEUE_FULL);
    service.reject(0, RefusalReason.QUEUE_FULL);
    service.clients.advance(LONG);
    service.reject(2, RefusalReason.QUEUE_FULL);

    assertThat(service.attempts).hasSize(3);
    assertThat(TestClients.failure(call).detail().attempts()).hasSize(3);
  }

  @Test
  void finalFailureOfThePrimaryEndsTheCallAndReportsTheHedge() throws Exception {
    HedgedService service = service("");
    CompletableFuture<Done> call = service.slowCall();
    service.reject(0, RefusalReason.EXPIRED);

    MeshFailure failure = TestClients.failure(call);
    assertThat(failure.code()).isEqualTo(FailureCode.DEADLINE);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    assertThat(service.clients.edges()).extracting(EdgeSnapshot::inFlight).containsOnly(0L);
  }

  @Test
  void hedgeIsSkippedShortlyBeforeTheDeadline() {
    HedgedService service = service("");
    var unused = service.clients.call(Duration.ofMillis(15));
    service.clients.advance(LONG);

    assertThat(service.attempts).hasSize(1);
    assertThat(service.stats().skipped()).containsOnly(entry("deadline", 1L));
  }

  @Test
  void hedgingPausesWhileAnEndpointShedsLoad() {
    HedgedService service = service("");
    var unused = service.call();
    LoadReport shedding = LoadReport.NONE.withLevel(1);
    assertThat(service.attempts.remove(0).replyLocal(new Done(0), false, shedding)).isTrue();
    var unusedSlow = service.call();
    service.clients.advance(Duration.ofMillis(900));

    assertThat(service.attempts).hasSize(1);
    assertThat(service.stats().skipped()).containsOnly(entry("overload", 1L));
    assertThat(service.clients.explain().hedging()).contains("(p95)", "overloaded");
    service.clients.advance(LONG);
    assertThat(service.attempts).hasSize(2);
  }

  @Test
  void emptyRetryBudgetAllowsNoHedges() {
    HedgedService service = service("retry { budget = 0, per-second = 0 }");
    var unused = service.slowCall();

    assertThat(service.stats().skipped()).containsOnly(entry("budget", 1L));
    assertThat(service.clients.explain().hedging()).contains("allows no hedges");
  }

  @Test
  void hedgedCallTakesOnePermitOfEachCallerLimit() {
    HedgedService service =
        service(
            "throttle { caller-in-flight = 1, rate = 101, quota = [{ name = all, rate = 1000 }] }");
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Done> call = service.slowCall();
      service.reply(2 * i + 1);
      assertThat(call).isCompleted();
    }
  }

  @Test
  void hedgeStaysInTheGroupOfATrafficSplit() {
    HedgedService service =
        service("routes = [{ split { \"number:0\" = 1, \"number:1\" = 1 }, fallback = any }]");
    var unused = service.call();
    service.clients.advance(LONG);

    assertThat(service.attempts).hasSize(1);
    assertThat(service.stats().skipped()).containsOnly(entry("no_endpoint", 1L));
  }

  @Test
  void drainingEndpointReceivesNoHedge() {
    HedgedService service = service("");
    service.clients.instances(InstanceState.READY, InstanceState.SERVING);
    var unused = service.slowCall();

    assertThat(service.attempts).hasSize(1);
    assertThat(service.clients.explain().hedging()).contains("No other endpoint");
  }

  @Test
  void hashedCallIsAlwaysHedgedToTheSameEndpoint() {
    HedgedService service = service("balance { algorithm = ring-hash, key = caller }");
    for (int i = 0; i < 3; i++) {
      var unused = service.slowCall();
      service.reply(2 * i + 1);
      assertThat(service.instance(2 * i)).isEqualTo(service.instance(0));
      assertThat(service.instance(2 * i + 1)).isEqualTo(service.instance(1));
    }
  }

  @Test
  void onlyTheOriginalCallIsHedgedAndItIsMirroredOnce() {
    HedgedService service =
        service("mirror = [{ when { \"header:x-copy\" = \"*\" }, to = \"number:3\" }]");
    ServiceClient<TestContract.Command> client =
        service.clients.clients.client(TestContract.CONTRACT).withHeader("x-copy", "yes");
    var unused = client.<Done>ask(replyTo -> new Run("", replyTo));
    service.clients.advance(DELAY);
    service.reply(1);
    service.clients.advance(LONG);

    assertThat(service.attempts).extracting(InboundCall::attempt).containsExactly(1, 2, 1);
  }

  @Test
  void injectedDelayIsNeitherHedgedNorMeasured() {
    HedgedService service =
        service("faults = [{ when { \"header:x-slow\" = \"*\" }, delay = 500 ms }]");
    ServiceClient<TestContract.Command> client =
        service.clients.clients.client(TestContract.CONTRACT).withHeader("x-slow", "yes");
    for (int i = 0; i < 50; i++) {
      var unused = client.<Done>ask(replyTo -> new Run("", replyTo));
      service.clients.advance(Duration.ofMillis(505));
      service.reply(i);
    }

    assertThat(service.stats().sent()).isZero();
    assertThat(service.stats().delayNanos()).isLessThan(DELAY.toNanos());
  }

  @Test
  void stalledEndpointLosesItsTrafficWithoutBeingEjected() {
    // The adaptive balancer has no latency baseline if all instances are local, as they are here.
    HedgedService service = service("balance.algorithm = peak-ewma");
    for (int i = 0; i < 400; i++) {
      service.attempts.clear();
      CompletableFuture<Done> call = service.call();
      for (int n = 0; n < 10 && !call.isDone(); n++) {
        service.clients.advance(n == 0 ? Duration.ofMillis(10) : DELAY);
        service.attempts.stream()
            .filter(attempt -> attempt.instance() != 0)
            .findFirst()
            .ifPresent(attempt -> TestClients.complete(attempt, Optional.empty()));
      }
      assertThat(call).isCompleted();
    }

    // A quarter of the calls would be hedged if the stalled endpoint appeared healthy.
    assertThat(service.stats().sent()).isBetween(1L, 20L);
    assertThat(service.clients.explain().route().candidates())
        .allMatch(candidate -> candidate.excluded().isEmpty());
  }

  @Test
  void loserThatHasStartedReportsItsOwnResult() {
    HedgedService service = service("");
    service.startsAttempts = true;
    CompletableFuture<Done> call = service.slowCall();
    service.reply(1);
    service.reject(0, RefusalReason.FAILED);

    assertThat(call).isCompletedWithValue(new Done(service.instance(1)));
    assertThat(service.attempts).hasSize(2);
    assertThat(service.clients.edges()).extracting(EdgeSnapshot::failed).containsOnlyOnce(1L);
    assertThat(service.clients.failureCounts()).isEmpty();
  }
}
