package io.actormesh.runtime.events.delivery;

import static io.actormesh.runtime.events.delivery.SimulatedNode.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.SimulatedNode.Outcome;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.test.Tier;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares what a tenure proves about an event with the attempts that have really started. */
class TenuresTest {
  private static final ConsumerSettings SETTINGS =
      ConsumerSettings.builtIn("test", "blog", false).withTimeout(Duration.ofMillis(200));
  private static final int KEYS = 12;

  private record EventId(String key, String writer, long sequenceNumber) {}

  /** A node, and a record of all attempts on any node. */
  private static final class Witness {
    final SimulatedNode node;
    final Map<EventId, Long> tenures = new HashMap<>();
    final Map<EventId, Integer> attempts = new HashMap<>();
    final boolean[] elsewhere = new boolean[SOURCE.partitions()];
    final boolean storesTenure;
    boolean paused;
    int proofs;

    Witness(int seed, ConsumerSettings settings, DeliveryLimits limits) {
      node = new SimulatedNode(seed, settings, limits, 100);
      storesTenure = settings.supersedable();
      node.onAttempt = this::onAttempt;
    }

    EventId id(String key, long sequenceNumber) {
      return new EventId(key, node.database.stream(key).writer(), sequenceNumber);
    }

    void commit(String key) {
      EventId id = id(key, node.database.stream(key).highest + 1);
      tenures.put(id, node.tenures.current(SOURCE.partitionOf(key)));
      node.commit(key, 1, true);
    }

    void onAttempt(Task.Deliver task) {
      for (StoredEvent event : task.events()) {
        EventId id = id(task.key(), event.sequenceNumber());
        int real = attempts.merge(id, 1, Integer::sum);
        // Only a workflow can compare the attempt's tenure with that of its event.
        if (storesTenure
            ? task.tenure() == tenures.getOrDefault(id, 0L)
            : task.tenure() != RetryState.NO_TENURE) {
          assertThat(task.attempt()).as("%s at %d ms", id, node.now()).isEqualTo(real);
          proofs++;
        }
      }
    }

    /** Moves a partition away or back. The other node starts attempts without storing them. */
    void move(int partition) {
      if (elsewhere[partition]) {
        IntStream.range(0, KEYS)
            .mapToObj(i -> "k" + i)
            .filter(key -> SOURCE.partitionOf(key) == partition)
            .map(key -> id(key, node.database.stream(key).acknowledged + 1))
            .filter(tenures::containsKey)
            .forEach(id -> attempts.merge(id, 1, Integer::sum));
      }
      elsewhere[partition] = !elsewhere[partition];
      node.epochs[partition]++;
      setPaused(paused);
    }

    void setPaused(boolean value) {
      paused = value;
      for (int partition = 0; partition < elsewhere.length; partition++) {
        node.held.set(partition, !paused && !elsewhere[partition]);
      }
    }
  }

  @Test
  void recordedFailuresAreAllAttemptsOfAnEventWithTheCurrentTenure() {
    int proofs = 0;
    for (int seed = 0; seed < Tier.seeds(60); seed++) {
      DeliveryLimits limits =
          seed % 4 == 0 ? DeliveryLimits.DEFAULT : new DeliveryLimits(8, 24, 8000, 2);
      ConsumerSettings settings =
          seed % 3 == 0 ? SETTINGS.withSupersedableEvents() : SETTINGS.withMaxBatch(seed % 3);
      Witness witness = new Witness(seed, settings, limits);
      SimulatedNode node = witness.node;
      node.databaseFailureRate = seed % 2 * 0.02;
      node.handler =
          event ->
              switch (node.random.nextInt(12)) {
                case 0, 1 -> Outcome.FAIL;
                case 2 -> Outcome.HANG;
                default -> Outcome.SUCCEED;
              };
      for (int i = 0; i < 1000; i++) {
        String key = "k" + node.random.nextInt(KEYS);
        int action = node.random.nextInt(200);
        if (action < 6) {
          witness.move(node.random.nextInt(SOURCE.partitions()));
        } else if (action < 7) {
          node.restart();
        } else if (action < (witness.paused ? 30 : 10)) {
          witness.setPaused(!witness.paused);
        } else if (action < 34) {
          node.erase(key);
        } else {
          witness.commit(key);
        }
        node.runFor(node.random.nextInt(60));
      }
      proofs += witness.proofs;
    }
    assertThat(proofs).isPositive();
  }

  @Test
  void pauseKeepsTheProofOfABacklog() {
    Witness witness = new Witness(1, SETTINGS.withSupersedableEvents(), DeliveryLimits.DEFAULT);
    witness.setPaused(true);
    IntStream.range(0, 100).forEach(i -> witness.commit("k" + i));
    witness.node.runFor(10_000);

    witness.setPaused(false);
    witness.node.runFor(10_000);

    assertThat(witness.proofs).isEqualTo(100);
  }
}
