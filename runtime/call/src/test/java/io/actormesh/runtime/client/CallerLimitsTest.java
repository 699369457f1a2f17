package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static io.actormesh.runtime.client.TestClients.failure;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.test.VirtualTime;
import io.actormesh.throttle.AdmissionLevel;
import io.actormesh.throttle.Decision.Refused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client-side limits that reject calls before they are sent, in virtual time. */
class CallerLimitsTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private static final Duration SECOND = Duration.ofSeconds(1);

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  private static TestClients caller(String policies) {
    return new TestClients(KIT.system(), policies).instances(READY);
  }

  private static LimitSnapshot limit(TestClients caller, String name) {
    return caller.clients.callerStats().get(0).limits().stream()
        .filter(limit -> limit.limit().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void rateLimitRejectsWithRetryAfter() throws Exception {
    try (TestClients caller = caller("errands.throttle { rate = 10, burst = 2 }")) {
      assertThat(caller.call(SECOND)).isCompleted();
      assertThat(caller.nestedCall(1, SECOND)).isCompleted();
      assertThat(caller.call(SECOND)).isCompleted();
      MeshFailure rejection = failure(caller.call(SECOND));
      assertThat(rejection.code()).isEqualTo(FailureCode.RATE_LIMIT);
      assertThat(rejection).hasMessageContainingAll("10 calls per second", "(throttle.rate)");
      assertThat(rejection.retryAfter().orElseThrow())
          .isBetween(Duration.ofMillis(100), Duration.ofMillis(113));
      // The rate limit applies to each caller separately.
      assertThat(caller.nestedCall(1, SECOND)).isCompleted();
      caller.advance(Duration.ofMillis(100));
      assertThat(caller.call(SECOND)).isCompleted();
      assertThat(caller.called).hasSize(5);
      assertThat(limit(caller, "throttle.rate").refused()).isEqualTo(Map.of(Priority.NORMAL, 1L));
    }
  }

  @Test
  void rateLimitAppliesPerClientAddress() {
    try (TestClients caller = caller("errands.throttle.rate = 3")) {
      RemainingQuota remaining = caller.clients.remainingQuota("errands", 7);
      assertThat(remaining).isNull();
      assertThat(caller.call(SECOND)).isCompleted();
      int node = "home".hashCode();
      assertThat(caller.clients.remainingQuota("errands", node))
          .isEqualTo(new RemainingQuota(3, 1, 2, 1));
      assertThat(caller.clients.remainingQuota("errands", 7))
          .isEqualTo(new RemainingQuota(3, 1, 3, 1));
      assertThat(caller.clients.remainingQuota("nobody", 7)).isNull();
      assertThat(caller.clients.byteLimiter("errands", 7)).isNull();
    }
  }

  @Test
  void clientOverByteRateIsRejectedUntilQuotaRefills() {
    try (TestClients caller = caller("errands.throttle.byte-rate = 1000")) {
      CallerBytes limiter = requireNonNull(caller.clients.byteLimiter("errands", 7));
      limiter.charge(3000);
      assertThat(limiter.remainingQuota()).isEqualTo(new RemainingQuota(1000, 1, 0, 3));
      Refused rejection = requireNonNull(limiter.tryAcquire(Priority.HIGH));
      assertThat(rejection.retryAfter())
          .isBetween(Duration.ofMillis(2000), Duration.ofMillis(2250));
      assertThat(requireNonNull(caller.clients.byteLimiter("errands", 8)).tryAcquire(Priority.HIGH))
          .isNull();
      caller.advance(Duration.ofSeconds(2));
      assertThat(limiter.tryAcquire(Priority.HIGH)).isNull();
      assertThat(limit(caller, "throttle.byte-rate").refused())
          .isEqualTo(Map.of(Priority.HIGH, 1L));
    }
  }

  @Test
  void byteRateRejectsServiceCallsButSkipsIngressCalls() throws Exception {
    try (TestClients caller = caller("errands.throttle.byte-rate = 1000")) {
      requireNonNull(caller.clients.byteLimiter("errands", "home".hashCode())).charge(3000);
      MeshFailure rejection = failure(caller.call(SECOND));
      assertThat(rejection)
          .hasMessageContainingAll("1000 bytes per second", "(throttle.byte-rate)");
      assertThat(rejection.detail().limit())
          .contains(new LimitReached("throttle.byte-rate", 1000, true));
      assertThat(caller.nestedCall(1, SECOND)).isCompleted();
      // The byte rate of an ingress client is checked by the ingress, not by the call path.
      assertThat(caller.callViaIngress("GET /errands", "home".hashCode())).isCompleted();
      caller.advance(Duration.ofMillis(2250));
      assertThat(caller.call(SECOND)).isCompleted();
    }
  }

  @Test
  void byteRateInShadowModeOnlyCounts() {
    try (TestClients caller = caller("errands.throttle { byte-rate = 1000, shadow = on }")) {
      CallerBytes limiter = requireNonNull(caller.clients.byteLimiter("errands", 7));
      for (int i = 0; i < 5; i++) {
        limiter.charge(900);
      }
      assertThat(limiter.tryAcquire(Priority.HIGH)).isNull();
      assertThat(limit(caller, "throttle.byte-rate").spared()).isEqualTo(Map.of(Priority.HIGH, 1L));
      // Bytes that the limit would have rejected are not charged in shadow mode. Otherwise, the
      // balance would stay negative and all later calls would be counted as rejected too.
      caller.advance(Duration.ofSeconds(1));
      assertThat(limiter.remainingQuota().remaining()).isEqualTo(200);
    }
  }

  @Test
  void shedsCallsBelowReportedOverloadLevel() throws Exception {
    VirtualTime time = new VirtualTime();
    try (TestClients caller = new TestClients(KIT.system(), "", time).instances(READY)) {
      LoadReport busy = new LoadReport(5, 5, 5000, 1000, AdmissionLevel.SUBLEVELS);
      caller.serve(
          call -> assertThat(call.replyLocal(new TestContract.Done(0), false, busy)).isTrue());
      for (int i = 0; i <= 10; i++) {
        assertThat(caller.nestedCall(Priority.SHEDDABLE, SECOND)).isCompleted();
        caller.advance(Duration.ofMillis(10));
      }
      int sent = caller.called.size();
      MeshFailure rejection = failure(caller.nestedCall(Priority.SHEDDABLE, SECOND));
      assertThat(rejection.code()).isEqualTo(FailureCode.OVERLOADED);
      assertThat(rejection.retryAfter()).isNotEmpty();
      assertThat(caller.called).hasSize(sent);
      assertThat(caller.nestedCall(Priority.NORMAL, SECOND)).isCompleted();
      assertThat(limit(caller, "overload").value()).isEqualTo(AdmissionLevel.SUBLEVELS);

      // If the parent operation fails, it propagates the downstream overload level to its own
      // callers.
      OverloadPropagation.Operation parentOperation = caller.overloadPropagation.of("front", "ask");
      assertThat(parentOperation.level(time.nowNanos())).isZero();
      parentOperation.onFailure(time.nowNanos());
      assertThat(parentOperation.level(time.nowNanos())).isEqualTo(AdmissionLevel.SUBLEVELS);

      // The overload level expires after one second without a load report.
      caller.advance(Duration.ofMillis(1001));
      assertThat(caller.nestedCall(Priority.SHEDDABLE, SECOND)).isCompleted();
      assertThat(parentOperation.level(time.nowNanos())).isZero();
    }
  }

  @Test
  void priorityRuleOverridesCallerPriority() {
    String rules = "priorities = [{ when { caller = front }, priority = sheddable }]";
    try (TestClients caller = caller("errands { operations.run.priority = high, " + rules + " }")) {
      List<Priority> seen = new ArrayList<>();
      caller.serve(
          call -> {
            seen.add(call.priority());
            TestClients.complete(call, Optional.empty());
          });
      assertThat(caller.call(SECOND)).isCompleted();
      assertThat(caller.nestedCall(Priority.CRITICAL, SECOND)).isCompleted();
      assertThat(seen).containsExactly(Priority.HIGH, Priority.SHEDDABLE);
    }
  }

  @Test
  void rateLimitInShadowModeRejectsNothing() {
    try (TestClients caller = caller("errands.throttle { rate = 1, shadow = on }")) {
      for (int i = 0; i < 5; i++) {
        assertThat(caller.call(SECOND)).isCompleted();
      }
      LimitSnapshot rate = limit(caller, "throttle.rate");
      assertThat(rate.spared()).isEqualTo(Map.of(Priority.NORMAL, 4L));
      assertThat(rate.refused()).isEmpty();
    }
  }

  @Test
  void quotaAppliesPerKeyAndOnlyToMatchingCalls() throws Exception {
    String quotas =
        """
        errands.throttle.quota = [
          { name = each, key = caller, rate = 10, burst = 2 }
          { name = others, when { operation = none }, rate = 1, burst = 1 }
        ]
        """;
    try (TestClients caller = caller(quotas)) {
      assertThat(caller.call(SECOND)).isCompleted();
      assertThat(caller.call(SECOND)).isCompleted();
      MeshFailure rejection = failure(caller.call(SECOND));
      assertThat(rejection.code()).isEqualTo(FailureCode.RATE_LIMIT);
      assertThat(rejection.detail().limit())
          .contains(new LimitReached("throttle.quota.each", 10, true));
      assertThat(rejection.retryAfter().orElseThrow())
          .isBetween(Duration.ofMillis(100), Duration.ofMillis(113));
      assertThat(caller.nestedCall(1, SECOND)).isCompleted();
      assertThat(limit(caller, "throttle.quota.each").refused())
          .isEqualTo(Map.of(Priority.NORMAL, 1L));
      assertThat(caller.clients.quotaStats())
          .extracting(QuotaSnapshot::name, QuotaSnapshot::key, QuotaSnapshot::keys)
          .containsExactly(
              tuple("throttle.quota.each", "caller", 2), tuple("throttle.quota.others", "", 0));
    }
  }

  @Test
  void callRejectedByOneQuotaIsNotChargedToAnother() throws Exception {
    String quotas =
        """
        errands.throttle.quota = [
          { name = all, rate = 10, burst = 2 }, { name = each, key = caller, rate = 1, burst = 1 }
        ]
        """;
    try (TestClients caller = caller(quotas)) {
      assertThat(caller.call(SECOND)).isCompleted();
      for (int i = 0; i < 5; i++) {
        assertThat(failure(caller.call(SECOND)).detail().limit())
            .contains(new LimitReached("throttle.quota.each", 1, true));
      }
      assertThat(caller.nestedCall(1, SECOND)).isCompleted();
    }
  }

  @Test
  void quotaCanMatchIngressRoute() throws Exception {
    String quota =
        "errands.throttle.quota = ["
            + "{ name = ingress, when { route = \"GET /errands\" }, rate = 1, burst = 1 }]";
    try (TestClients caller = caller(quota)) {
      assertThat(caller.callViaIngress("GET /errands", 7)).isCompleted();
      assertThat(failure(caller.callViaIngress("GET /errands", 8)).detail().limit())
          .contains(new LimitReached("throttle.quota.ingress", 1, true));
      assertThat(caller.callViaIngress("POST /errands", 7)).isCompleted();
      assertThat(caller.call(SECOND)).isCompleted();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"quota", "limits"})
  void limitForARouteCountsItsOperationOnEveryEntrance(String kind) throws Exception {
    String limit = " = [{ name = login, when { route = \"POST /login\" }, rate = 1, burst = 2 }]";
    try (TestClients caller = caller("errands.throttle." + kind + limit)) {
      caller.exposeAt("POST /login", "PUT /session");

      assertThat(caller.callViaIngress("PUT /session", 7)).isCompleted();
      assertThat(caller.callViaIngress(RequestScope.ROUTE, 7)).isCompleted();
      for (String route : List.of("POST /login", "POST /errands.v1.Errands/Run")) {
        assertThat(failure(caller.callViaIngress(route, 7)).code())
            .isEqualTo(FailureCode.RATE_LIMIT);
      }
      assertThat(caller.call(SECOND)).isCompleted();
    }
  }

  @Test
  void sheddableCallsLeaveHeadroomForHigherPriorities() throws Exception {
    try (TestClients caller = caller("errands.throttle.caller-in-flight = 4")) {
      caller.serve(call -> {});
      for (int i = 0; i < 3; i++) {
        assertThat(caller.nestedCall(Priority.SHEDDABLE, SECOND)).isNotDone();
      }
      assertThat(failure(caller.nestedCall(Priority.SHEDDABLE, SECOND)).detail().limit())
          .contains(new LimitReached("throttle.caller-in-flight", 3, false));
      assertThat(caller.nestedCall(Priority.NORMAL, SECOND)).isNotDone();
      assertThat(failure(caller.nestedCall(Priority.CRITICAL, SECOND)).code())
          .isEqualTo(FailureCode.CALLER_LIMIT);
    }
  }

  @Test
  void configuredLimitThatEqualsTheDefaultIsFullyUsable() {
    int limit = DefaultLimits.JVM.calls();

    assertThat(admittedCalls("errands.throttle.caller-in-flight = " + limit)).isEqualTo(limit);
    assertThat(admittedCalls("errands.throttle.caller-in-flight = auto"))
        .isBetween(limit * 3 / 4, limit * 9 / 10);
  }

  /** Returns the number of calls that one caller has in flight at its first rejection. */
  private static int admittedCalls(String policies) {
    try (TestClients caller = caller(policies)) {
      caller.serve(call -> {});
      int admitted = 0;
      while (admitted <= DefaultLimits.JVM.calls() && !caller.call(SECOND).isDone()) {
        admitted++;
      }
      return admitted;
    }
  }

  @Test
  void effectivePriorityReflectsPriorityRules() {
    String rule = "errands.priorities = [{ when { caller = ingress }, priority = sheddable }]";
    try (TestClients caller = caller(rule)) {
      CallOptions defaultOptions = CallOptions.DEFAULT;
      assertThat(caller.clients.priority("errands", "run", defaultOptions))
          .isEqualTo(Priority.NORMAL);
      CallOptions ingress = CallOptions.of(null, Priority.HIGH, "ingress", Baggage.EMPTY);
      assertThat(caller.clients.priority("errands", "run", ingress)).isEqualTo(Priority.SHEDDABLE);
    }
  }

  @Test
  void inFlightLimitCountsOnlyMatchingCallsUntilTheyComplete() throws Exception {
    String limits =
        """
        errands.throttle.limits = [
          { name = runs, when { operation = run, caller = home }, in-flight = 2 }
          { name = others, when { operation = note }, in-flight = 1 }
        ]
        """;
    try (TestClients caller = caller(limits)) {
      List<InboundCall> running = new ArrayList<>();
      caller.serve(running::add);
      CompletableFuture<?> first = caller.call(SECOND);
      assertThat(caller.call(SECOND)).isNotDone();
      MeshFailure rejection = failure(caller.call(SECOND));
      assertThat(rejection.code()).isEqualTo(FailureCode.CALLER_LIMIT);
      assertThat(rejection)
          .hasMessageContaining("limit of 2 in-flight calls")
          .hasMessageContaining("limits.runs");
      assertThat(rejection.detail().limit())
          .contains(new LimitReached("throttle.limits.runs", 2, false));
      assertThat(caller.nestedCall(1, SECOND)).isNotDone();
      LimitSnapshot runs = limit(caller, "throttle.limits.runs");
      assertThat(runs.inFlight()).isEqualTo(2);
      assertThat(runs.refused()).isEqualTo(Map.of(Priority.NORMAL, 1L));

      TestClients.complete(running.get(0), Optional.empty());
      assertThat(first).isCompleted();
      assertThat(caller.call(SECOND)).isNotDone();
      assertThat(running).hasSize(4);
      running.subList(1, 4).forEach(call -> TestClients.complete(call, Optional.empty()));
      assertThat(limit(caller, "throttle.limits.runs").inFlight()).isZero();
    }
  }

  @Test
  void keyedLimitAppliesToEachClientSeparately() throws Exception {
    String limits =
        """
        errands.throttle.limits = [
          { name = each, key = client, in-flight = 1 }
          { name = often, key = caller, rate = 3 }
        ]
        """;
    try (TestClients caller = caller(limits)) {
      List<InboundCall> running = new ArrayList<>();
      caller.serve(running::add);
      assertThat(caller.call(SECOND)).isNotDone();
      MeshFailure rejection = failure(caller.call(SECOND));
      assertThat(rejection.code()).isEqualTo(FailureCode.RATE_LIMIT);
      assertThat(rejection)
          .hasMessageContainingAll("Concurrency limit of 1 exceeded", "(throttle.limits.each)");
      assertThat(caller.nestedCall(1, SECOND)).isNotDone();

      // A call that one limit rejects is not charged to the other limit.
      running.forEach(call -> TestClients.complete(call, Optional.empty()));
      caller.serve(call -> TestClients.complete(call, Optional.empty()));
      caller.advance(SECOND);
      for (int i = 0; i < 3; i++) {
        assertThat(caller.call(SECOND)).isCompleted();
      }
      assertThat(failure(caller.call(SECOND)).detail().limit())
          .contains(new LimitReached("throttle.limits.often", 3, true));
    }
  }

  @Test
  void shadowLimitRejectsNothingWhileOtherLimitsAreEnforced() throws Exception {
    String limits =
        """
        errands.throttle.limits = [
          { name = trial, in-flight = 1, shadow = on }, { name = real, in-flight = 2 }
        ]
        """;
    try (TestClients caller = caller(limits)) {
      List<InboundCall> running = new ArrayList<>();
      caller.serve(running::add);
      assertThat(caller.call(SECOND)).isNotDone();
      assertThat(caller.call(SECOND)).isNotDone();
      assertThat(failure(caller.call(SECOND)).detail().limit())
          .contains(new LimitReached("throttle.limits.real", 2, false));
      assertThat(limit(caller, "throttle.limits.trial").spared())
          .isEqualTo(Map.of(Priority.NORMAL, 2L));
      assertThat(limit(caller, "throttle.limits.trial").inFlight()).isEqualTo(2);
      running.forEach(call -> TestClients.complete(call, Optional.empty()));
      assertThat(limit(caller, "throttle.limits.trial").inFlight()).isZero();
    }
  }
}
