package io.actormesh.runtime.events.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AttemptMemoryTest {
  private static final int MIB = 1 << 20;

  private final AttemptMemory memory = new AttemptMemory(8 * MIB);

  @Test
  void groupWaitsInOrderForItsHalfWithoutDelayingOthers() {
    var first = memory.reserve("charge", 3 * MIB);
    var timedOut = memory.reserve("charge", 3 * MIB);
    var third = memory.reserve("charge", MIB);
    assertThat(first.granted).isDone();
    assertThat(third.granted).isNotDone();
    assertThat(memory.reserve("charge", 100).granted).isDone();
    assertThat(memory.reserve("ship", 20 * MIB).granted).isDone();

    memory.release(timedOut);
    assertThat(third.granted).isNotDone();
    memory.release(first);
    assertThat(third.granted).isDone();
    assertThat(timedOut.granted).isNotDone();
  }

  @Test
  void blockedThreadsRefuseOnlyTheirGroupByCountAndBySize() {
    BlockedThreads threads = new BlockedThreads(4 * MIB, true, (id, blocked) -> {});
    for (int i = 0; i < BlockedThreads.MAX_PER_GROUP; i++) {
      assertThat(threads.refusal("k" + i, "charge")).isNull();
      threads.add(new BlockedThreads.Blocked(i, "k" + i, "charge", 100));
    }
    threads.add(new BlockedThreads.Blocked(-1, "large", "ship", 4 * MIB));

    assertThat(threads.refusal("k1", "charge")).contains("An earlier attempt");
    assertThat(threads.refusal("new", "charge")).startsWith("256 deliveries");
    assertThat(threads.refusal("new", "ship")).isNotNull();
    assertThat(threads.refusal("k1", "refund")).isNull();
  }
}
