package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallsByKeyTest {

  private static final int KEYS = 100_000;

  private final Set<Integer> completed = new HashSet<>();
  private int checkCount;

  private final CallsByKey<String, Integer> calls =
      new CallsByKey<>(
          (key, call) -> {
            checkCount++;
            return completed.contains(call);
          });

  @Test
  void completedCallsAreNotRetained() {
    calls.add("slow", -1);
    for (int call = 0; call < KEYS; call++) {
      calls.add("key-" + call, call);
      completed.add(call);
    }

    assertThat(IntStream.range(0, KEYS).filter(at -> calls.get("key-" + at).iterator().hasNext()))
        .hasSizeLessThanOrEqualTo(256);
    assertThat(calls.get("slow")).containsExactly(-1);
  }

  @Test
  void cleanupCostIsLinearInOpenCalls() {
    IntStream.range(0, KEYS).forEach(call -> calls.add("key-" + call, call));

    assertThat(checkCount).isLessThan(2 * KEYS);
  }

  @Test
  void ignoresCompletedCallsAndPreservesOrder() {
    IntStream.range(0, 3).forEach(call -> calls.add("cart", call));
    assertThat(calls.hasAtLeast("cart", 3)).isTrue();

    completed.add(1);

    assertThat(calls.hasAtLeast("cart", 3)).isFalse();
    assertThat(calls.removeAll("cart")).containsExactly(0, 2);
    assertThat(calls.hasAtLeast("cart", 1)).isFalse();
  }
}
