package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.test.OptimizingJvm;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that retries do not multiply along a chain of four services. Every operation is idempotent
 * and allows five attempts, so without retry limits each call to the first service could cause 625
 * calls to the last. The last service is healthy for 10 seconds and then fails for 20 seconds, in
 * virtual time.
 */
@Tag("full")
@OptimizingJvm
class NestedRetryTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private static final String AGGRESSIVE_RETRIES =
      "errands { idempotent = on, max-attempts = 5, retry.failures = on }";
  private static final int LAYERS = 4;
  private static final int TICKS = 300;
  private static final int HEALTHY_TICKS = 100;
  private static final int WINDOW = 100;
  private static final Duration TICK = Duration.ofMillis(100);

  private final VirtualTime time = new VirtualTime();
  private final List<TestClients> layers = new ArrayList<>();
  private boolean failing;

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  @ParameterizedTest
  @CsvSource({"5000, FAILED", "500, STOPPED", "500, QUEUE_FULL", "500, INSTANCE_GONE"})
  void retriesIncreaseLoadOnFailingServiceByAtMost20Percent(
      int callsPerSecond, RefusalReason reason) {
    for (int i = 0; i < LAYERS; i++) {
      layers.add(
          new TestClients(KIT.system(), AGGRESSIVE_RETRIES, time).instances(READY, READY, READY));
    }
    for (int i = 0; i < LAYERS - 1; i++) {
      TestClients next = layers.get(i + 1);
      layers.get(i).serve(call -> forward(call, next));
    }
    layers
        .get(LAYERS - 1)
        .rejectWith(
            call ->
                failing ? Optional.of(Refusal.of(reason, "simulated failure")) : Optional.empty());

    int[][] arrived = new int[TICKS][];
    for (int tick = 0; tick < TICKS; tick++) {
      failing = tick >= HEALTHY_TICKS;
      for (int i = 0; i < callsPerSecond / 10; i++) {
        var unused = layers.get(0).call(Duration.ofSeconds(5));
      }
      time.advance(TICK);
      arrived[tick] = layers.stream().mapToInt(layer -> layer.called.size()).toArray();
    }

    for (int layer = 0; layer < LAYERS; layer++) {
      double amplification = maxCallsPerWindow(arrived, layer) / (callsPerSecond * 10.0);
      System.out.printf(
          "%d calls/s, last of %d services fails with %s: service %d receives %.3f times the normal"
              + " load in its busiest 10 seconds%n",
          callsPerSecond, LAYERS, reason, layer + 1, amplification);
      assertThat(amplification).isBetween(1.0, 1.2);
    }
    layers.forEach(TestClients::close);
  }

  @Test
  void retriesOfFailedCallsIncreaseLoadByAtMost20Percent() {
    retriesIncreaseLoadOnFailingServiceByAtMost20Percent(500, RefusalReason.FAILED);
  }

  /** Calls the next service and propagates its failure as a nested failure, as the host does. */
  private static void forward(InboundCall call, TestClients next) {
    var unused =
        next.nestedCall(call.attempt(), Duration.ofSeconds(5))
            .whenComplete(
                (reply, failure) ->
                    TestClients.complete(
                        call,
                        failure == null
                            ? Optional.empty()
                            : Optional.of(
                                new Refusal(RefusalReason.FAILED, failure.toString(), 0, true))));
  }

  private static int maxCallsPerWindow(int[][] arrived, int layer) {
    int max = 0;
    for (int end = WINDOW; end < TICKS; end++) {
      max = Math.max(max, arrived[end][layer] - arrived[end - WINDOW][layer]);
    }
    return max;
  }
}
