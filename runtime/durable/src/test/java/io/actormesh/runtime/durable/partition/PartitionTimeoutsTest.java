package io.actormesh.runtime.durable.partition;

import static io.actormesh.runtime.durable.partition.HandOffCluster.PARTITION;
import static io.actormesh.runtime.durable.partition.HandOffCluster.SERVICE;
import static io.actormesh.runtime.durable.partition.HandOffCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Test;

/** Tests the timeouts of a node whose peer confirms no update and takes no partition. */
class PartitionTimeoutsTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId PEER = new NodeId("127.0.0.1:2", 1);

  private final VirtualTime time = new VirtualTime();
  private final AtomicInteger updates = new AtomicInteger();
  private final RegistrySnapshot snapshot =
      RegistrySnapshot.of(
          1,
          SELF,
          Map.of(SELF, entry(SELF, 1, ";"), PEER, entry(PEER, 1, ";")),
          Set.of(),
          Set.of());
  private final LocalPartitions local =
      new LocalPartitions(
          SERVICE,
          new PartitionOwnership(
              "id", new KeyedSettings(8, Duration.ofMinutes(1), 10, 10), () -> true, false, time),
          new LocalPartitions.Node(
              () -> snapshot,
              this::publish,
              () -> Duration.ZERO,
              () -> CompletableFuture.completedStage(null),
              () -> CompletableFuture.completedStage(null),
              time,
              true));

  @Test
  void changesDuringAnUnconfirmedUpdateArePublishedTogetherAfter50Milliseconds() {
    Announcer announcer = new Announcer(this::publish, time);
    announcer.onChanged();
    announcer.onChanged();
    announcer.onChanged();

    time.advance(Duration.ofMillis(49));
    assertThat(updates).hasValue(1);
    time.advance(Duration.ofMillis(1));
    assertThat(updates).hasValue(2);

    time.advance(Duration.ofMinutes(1));
    assertThat(updates).hasValue(2);
  }

  @Test
  void unconfirmedOfferFailsAfterOneSecond() {
    local.onAllocated(PARTITION);

    CompletionStage<Boolean> offer = local.offer(PARTITION);

    time.advance(Duration.ofMillis(999));
    assertThat(offer).isNotDone();
    time.advance(Duration.ofMillis(1));
    assertThat(offer).isCompletedWithValue(false);
  }

  @Test
  void handOffEndsAtTheDrainTimeout() {
    KeyedService service = new KeyedService(SERVICE, local, time);
    ActorSystem system =
        ActorSystem.create("regions", ConfigFactory.parseString("pekko.actor.provider = local"));
    try {
      service.onRegionStarted(system.deadLetters());
      local.onAllocated(PARTITION);

      CompletionStage<Done> handedOff = service.handOff(snapshot, Duration.ofSeconds(10));

      time.advance(Duration.ofMillis(9_999));
      assertThat(handedOff).isNotDone();
      time.advance(Duration.ofMillis(1));
      assertThat(handedOff).isCompleted();
      assertThat(service.canReallocate()).isFalse();
    } finally {
      TestKit.shutdownActorSystem(system);
    }
  }

  private CompletionStage<EntryConfirmation> publish() {
    updates.incrementAndGet();
    return new CompletableFuture<>();
  }
}
