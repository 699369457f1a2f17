package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static io.actormesh.membership.InstanceState.REPLACED;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LocalLink;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests calls on a node that has lost most of its peers, in virtual time. */
class MajorityCheckTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TestClients caller = new TestClients(KIT.system(), "");

  public sealed interface Command {}

  public record Note(int number) implements Command {}

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  @Test
  void statefulCallFailsUntilMajorityReturns() throws Exception {
    caller.singleton().instances(READY).lacksMajority = true;
    assertRejected(caller.call(MINUTE));
    caller.lacksMajority = false;
    assertThat(caller.call(MINUTE)).isCompleted();
  }

  @Test
  void declaredServiceFailsBeforeItIsRegistered() throws Exception {
    caller.singleton().lacksMajority = true;
    assertRejected(caller.call(MINUTE));
  }

  @Test
  void callToAnUnknownServiceNamesTheMissingMajority() throws Exception {
    assertThat(TestClients.failure(caller.call(MINUTE))).hasMessageNotContaining("majority");
    caller.lacksMajority = true;
    assertThat(TestClients.failure(caller.call(MINUTE)))
        .hasMessageContainingAll("MESH-NO-ROUTE", "has no majority");
  }

  @Test
  void waitingCallFailsWhenMajorityIsLost() throws Exception {
    CompletableFuture<?> call = caller.singleton().instances(REPLACED).call(MINUTE);
    caller.advance(Duration.ofSeconds(5));
    assertThat(call).isNotDone();
    caller.lacksMajority = true;
    caller.advance(Duration.ofMillis(20));
    assertRejected(call);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bufferedTellIsDeliveredWhenMajorityReturns(boolean registered) {
    caller.singleton().serve(call -> {}).lacksMajority = true;
    if (registered) {
      caller.instances(REPLACED);
    }
    caller.clients.client(ServiceContract.of("errands", Command.class)).ref().tell(new Note(1));
    caller.advance(MINUTE);
    assertThat(caller.called).isEmpty();
    caller.instances(READY).lacksMajority = false;
    caller.advance(Duration.ofSeconds(2));
    assertThat(caller.called).hasSize(1);
  }

  @Test
  void statelessCallFindsLastSurvivingHost() {
    LocalLink closed = new LocalLink(call -> {}, new VirtualTime());
    closed.close();
    caller.instances(READY, READY, READY, READY, READY, READY, READY).lacksMajority = true;
    caller.brokenLinks =
        endpoint -> endpoint.label().equals("home/6") ? Optional.empty() : Optional.of(closed);
    for (int i = 0; i < 200; i++) {
      assertThat(caller.call(MINUTE)).isCompleted();
    }

    caller.brokenLinks = endpoint -> Optional.of(closed);
    CompletableFuture<?> call = caller.call(MINUTE);
    caller.advance(Duration.ofSeconds(1));
    assertThat(call).isCompletedExceptionally();
  }

  private void assertRejected(CompletableFuture<?> call) throws InterruptedException {
    assertThat(call).isDone();
    MeshFailure failure = TestClients.failure(call);
    assertThat(failure).isInstanceOf(NoRoute.class).hasMessageStartingWith("MESH-NO-MAJORITY");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure.retryAfter()).isPresent();
    assertThat(caller.called).isEmpty();
  }
}
