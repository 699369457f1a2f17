package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BookkeepingTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private final VirtualTime time = new VirtualTime();
  private final List<InboundCall> received = new ArrayList<>();

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "throttle.rate = 1",
        "throttle.limits = [{ name = starts, rate = 1 }]",
        "throttle.quota = [{ name = starts, rate = 1 }]",
        "throttle.caller-in-flight = 1",
        "deadline = 1 ms",
        "faults = [{ refuse = on }]",
        "faults = [{ delay = 1 min }]"
      })
  void noPolicyOfTheCallerRefusesIt(String policy) {
    TestClients caller = caller(policy);
    ServiceClient<TestContract.Command> client =
        Bookkeeping.of(caller.clients.client(TestContract.CONTRACT));

    List<CompletableFuture<?>> calls = List.of(run(client), run(client), run(client));
    caller.advance(Duration.ofSeconds(1));
    received.forEach(call -> TestClients.complete(call, Optional.empty()));

    assertThat(calls).allSatisfy(call -> assertThat(call).isCompleted());
    assertThat(received).hasSize(3).allMatch(call -> call.values().bookkeeping());
  }

  @Test
  void usesNoTokenOfOtherCallsAndDoesNotMarkThem() {
    ServiceClient<TestContract.Command> client =
        caller("throttle.limits = [{ name = starts, rate = 1 }]")
            .clients
            .client(TestContract.CONTRACT);

    assertThat(run(Bookkeeping.of(client))).isNotDone();
    assertThat(run(client)).isNotDone();
    assertThat(run(client)).isCompletedExceptionally();
    assertThat(received)
        .extracting(call -> call.values().bookkeeping())
        .containsExactly(true, false);
  }

  @Test
  void isSentAfterTheDeadlineOfItsParent() {
    TestClients caller = caller("");
    CallContext parent =
        new CallContext(
            "front",
            "ask",
            "home",
            Priority.SHEDDABLE,
            time.nowNanos(),
            1,
            null,
            null,
            Baggage.EMPTY);
    caller.advance(Duration.ofSeconds(5));

    assertThat(run(Bookkeeping.of(caller.clients.client(TestContract.CONTRACT, parent))))
        .isNotDone();
    assertThat(received).extracting(InboundCall::priority).containsExactly(Priority.CRITICAL);
  }

  private TestClients caller(String policy) {
    String section = "default { " + policy + " }";
    return new TestClients(KIT.system(), section, time, true).instances(READY).serve(received::add);
  }

  private static CompletableFuture<?> run(ServiceClient<TestContract.Command> client) {
    return client.<TestContract.Done>ask(replyTo -> new TestContract.Run("", replyTo));
  }
}
