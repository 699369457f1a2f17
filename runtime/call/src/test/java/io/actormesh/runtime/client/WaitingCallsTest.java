package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static io.actormesh.membership.InstanceState.UNHEALTHY;
import static io.actormesh.runtime.client.TestClients.failure;
import static io.actormesh.runtime.client.TestClients.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.RefusalReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests calls to a service whose endpoints are all unavailable, in virtual time. */
class WaitingCallsTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private static final Duration LONG_DEADLINE = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  private static TestClients caller(String policies) {
    return new TestClients(KIT.system(), policies);
  }

  @Test
  void callWaitsForReadyEndpointWithoutDelayingOtherCalls() {
    try (TestClients caller = caller("").instances(UNHEALTHY, UNHEALTHY)) {
      CompletableFuture<?> call = caller.call(LONG_DEADLINE);
      caller.advance(Duration.ofSeconds(2));
      assertThat(call).isNotDone();

      caller.instances(UNHEALTHY, READY);
      assertThat(caller.call(LONG_DEADLINE)).isCompleted();
      caller.advance(POLL_INTERVAL);

      assertThat(call).isCompleted();
      assertThat(caller.timers()).isZero();
    }
  }

  @Test
  void callResumesAsSoonAsEndpointsChange() {
    try (TestClients caller = caller("").instances(UNHEALTHY, UNHEALTHY)) {
      CompletableFuture<?> call = caller.call(LONG_DEADLINE);
      caller.instances(UNHEALTHY);
      caller.advance(Duration.ofMillis(1));
      assertThat(call).isNotDone();

      caller.instances(READY);
      caller.advance(Duration.ofMillis(1));

      assertThat(call).isCompleted();
    }
  }

  @Test
  void callWaitsForRoutedGroupOnlyIfGroupHasEndpoints() throws Exception {
    String rules =
        "errands.routes = ["
            + "{ when { \"header:x-lost\" = \"*\" }, to = \"number:7\" }, { to = \"number:0\" }]";
    try (TestClients caller = caller(rules).instances(UNHEALTHY, READY)) {
      CompletableFuture<?> call = caller.call(LONG_DEADLINE);
      caller.advance(Duration.ofSeconds(1));
      assertThat(call).isNotDone();

      caller.instances(READY, READY);
      caller.advance(POLL_INTERVAL);
      assertThat(call).isCompleted();
      assertThat(caller.called).containsExactly(0);

      CompletableFuture<TestContract.Done> unroutable =
          caller
              .clients
              .client(TestContract.CONTRACT)
              .withHeader("x-lost", "1")
              .<TestContract.Done>ask(replyTo -> new TestContract.Run("", replyTo))
              .toCompletableFuture();
      assertThat(failure(unroutable).getMessage()).contains("routes[0]");
    }
  }

  @Test
  void limitsNumberOfWaitingCalls() throws Exception {
    try (TestClients caller = caller("errands.throttle.caller-pending = 2").instances(UNHEALTHY)) {
      CompletableFuture<?> first = caller.call(LONG_DEADLINE);
      CompletableFuture<?> second = caller.call(LONG_DEADLINE);

      assertThat(failure(caller.call(LONG_DEADLINE)).getMessage())
          .contains("limit of 2 calls waiting", "throttle.caller-pending");

      assertThat(first.cancel(true)).isTrue();
      caller.advance(POLL_INTERVAL);
      CompletableFuture<?> third = caller.call(LONG_DEADLINE);
      caller.instances(READY);
      caller.advance(POLL_INTERVAL);
      assertThat(second).isCompleted();
      assertThat(third).isCompleted();
      assertThat(caller.called).hasSize(2);
    }
  }

  @Test
  void callsFailFastAfterTimeoutUntilEndpointIsReady() throws Exception {
    try (TestClients caller = caller("").instances(UNHEALTHY)) {
      CompletableFuture<?> early = caller.call(LONG_DEADLINE);
      caller.advance(Duration.ofMillis(2900));
      CompletableFuture<?> late = caller.call(LONG_DEADLINE);
      assertThat(early).isNotDone();

      caller.advance(Duration.ofMillis(120));

      assertThat(failure(early).code()).isEqualTo(FailureCode.NO_ROUTE);
      assertThat(failure(early).started()).isEqualTo(Started.NO);
      assertThat(failure(late).getMessage()).contains("unhealthy", "throttle.fail-fast-after");
      caller.advance(Duration.ofMinutes(1));
      assertThat(caller.call(LONG_DEADLINE)).isCompletedExceptionally();

      caller.instances(READY);
      assertThat(caller.call(LONG_DEADLINE)).isCompleted();
      caller.advance(Duration.ofMillis(100));
      assertThat(caller.timers()).isZero();
      caller.instances(UNHEALTHY);
      CompletableFuture<?> next = caller.call(LONG_DEADLINE);
      caller.advance(Duration.ofMillis(2900));
      assertThat(next).isNotDone();
    }
  }

  @Test
  void newAndWaitingCallsFailIfNoNodeHostsService() throws Exception {
    try (TestClients caller = caller("")) {
      assertThat(failure(caller.call(LONG_DEADLINE)).getMessage())
          .contains("No node in the mesh hosts");

      caller.instances(UNHEALTHY);
      CompletableFuture<?> call = caller.call(LONG_DEADLINE);
      caller.instances();
      caller.advance(POLL_INTERVAL);

      assertThat(failure(call).getMessage()).contains("No node in the mesh hosts");
    }
  }

  @Test
  void callDoesNotWaitIfRulesExcludeAllEndpoints() throws Exception {
    String blueOnly = "errands.routes = [{ split { blue = 1 }, fallback = none }]";
    try (TestClients caller = caller(blueOnly).instances(READY)) {
      assertThat(failure(caller.call(LONG_DEADLINE)).getMessage()).contains("blue");
      assertThat(caller.timers()).isZero();
    }
  }

  @Test
  void waitingCallsFailWhenNodeStops() throws Exception {
    try (TestClients caller = caller("").instances(UNHEALTHY)) {
      CompletableFuture<?> pending = caller.call(LONG_DEADLINE);
      caller.instances(READY).rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 100));
      CompletableFuture<?> backingOff = caller.call(LONG_DEADLINE);
      caller.instances(UNHEALTHY);

      caller.clients.close();

      assertThat(failure(pending).code()).isEqualTo(FailureCode.NO_ROUTE);
      assertThat(failure(backingOff).getMessage()).contains("this node has stopped");
      assertThat(caller.call(LONG_DEADLINE)).isCompletedExceptionally();
    }
  }

  @Test
  void waitingCallFailsAtDeadlineWithoutRunning() throws Exception {
    try (TestClients caller = caller("").instances(UNHEALTHY)) {
      CompletableFuture<?> call = caller.call(Duration.ofMillis(50));
      caller.advance(Duration.ofMillis(60));

      assertThat(failure(call).code()).isEqualTo(FailureCode.NO_ROUTE);
      caller.instances(READY);
      caller.advance(LONG_DEADLINE);
      assertThat(caller.called).isEmpty();
    }
  }

  @Test
  void callRejectedByOnlyDrainingInstanceWaitsForReplacement() throws Exception {
    try (TestClients caller = caller("").instances(READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.DRAINING, 0));
      CompletableFuture<?> call = caller.call(LONG_DEADLINE);
      CompletableFuture<?> shortCall = caller.call(Duration.ofMillis(100));
      caller.advance(Duration.ofMillis(120));
      assertThat(caller.called).hasSize(2);
      assertThat(failure(shortCall).code()).isEqualTo(FailureCode.DRAINING);

      caller.rejectWith(again -> Optional.empty()).instances(UNHEALTHY, READY);
      caller.advance(POLL_INTERVAL);

      assertThat(call).isCompleted();
    }
  }
}
