package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a throttled stream that runs in another actor system and therefore outlives its node. */
@Tag("extended")
class StreamQuotaLifecycleTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void streamFailsWhenItsNodeStops(boolean killed) {
    AtomicReference<Flow<Integer, Integer, NotUsed>> throttle = new AtomicReference<>();
    ActorSystem other = ActorSystem.create("other");
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (builder, index) ->
                    builder.guardianWith(
                        clients -> {
                          throttle.set(clients.throttle("partner", Rate.perSecond(100)));
                          return Behaviors.empty();
                        }))
            .start()) {
      MeshNode node = mesh.node(0);
      Source<Integer, NotUsed> source = Source.repeat(1).via(requireNonNull(throttle.get()));
      AtomicInteger elements = new AtomicInteger();
      CompletionStage<Done> stream = source.runForeach(elements::addAndGet, other);
      await().atMost(TIMEOUT).until(() -> elements.get() > 20);

      assertThat(killed ? node.kill() : node.drain()).succeedsWithin(TIMEOUT);

      assertFails(stream);
      assertFails(source.run(other));
    } finally {
      TestKit.shutdownActorSystem(other);
    }
  }

  private static void assertFails(CompletionStage<Done> stream) {
    assertThat(stream)
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(IllegalStateException.class)
        .withMessageContaining("has left the mesh");
  }
}
