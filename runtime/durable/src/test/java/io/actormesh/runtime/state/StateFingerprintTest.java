package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StateFingerprintTest {

  record Entry(long amount, Optional<Instant> at) {}

  record Statement(List<Entry> entries) {}

  record Holder(Object value) {}

  static final class Line {
    long quantity;
    List<String> tags = List.of("a");
    transient int cache;
  }

  private static <T> boolean detects(T value, Consumer<T> modification) {
    Holder state = new Holder(Map.of("key", Optional.of(value)));
    StateFingerprint before = StateFingerprint.of(state, 100);
    modification.accept(value);
    return before.hasChanged(state);
  }

  @Test
  void immutableListCostsNothingWhateverItsSize() {
    Statement state =
        new Statement(List.copyOf(Collections.nCopies(10_000, new Entry(1, Optional.empty()))));

    assertThat(StateFingerprint.of(state, 100).isImmutable()).isTrue();
    assertThat(StateFingerprint.of(state, 100).values()).isOne();
  }

  @Test
  void everyKindOfModificationIsDetected() {
    assertThat(detects(new Line(), line -> line.quantity = -1)).isTrue();
    assertThat(detects(new Line(), line -> line.tags = List.of("b"))).isTrue();
    assertThat(detects(new ArrayList<>(List.of("a", "b")), Collections::reverse)).isTrue();
    assertThat(detects(new HashMap<>(Map.of("a", 1)), map -> map.put("a", 2))).isTrue();
    assertThat(detects(new int[1], array -> array[0]++)).isTrue();
    assertThat(detects(new byte[1], array -> array[0]++)).isTrue();
    assertThat(detects(new AtomicLong(), AtomicLong::incrementAndGet)).isTrue();
    assertThat(detects(new StringBuilder(), text -> text.append('a'))).isTrue();
  }

  @Test
  void cacheIsNoModificationButMakesTheFingerprintInexact() {
    assertThat(detects(new Line(), line -> line.cache++)).isFalse();
    assertThat(StateFingerprint.of(new Line(), 100).isExact()).isFalse();
  }

  @Test
  void largeOrCyclicStateHasABoundedCostAndStillRevealsANewElement() {
    List<Object> large = new ArrayList<>(Collections.nCopies(100_000, "a"));
    List<Object> cyclic = new ArrayList<>();
    cyclic.add(new Holder(cyclic));

    assertThat(StateFingerprint.of(large, 100).values()).isEqualTo(100);
    assertThat(StateFingerprint.of(cyclic, 100).isTruncated()).isTrue();
    assertThat(detects(large, list -> list.add("b"))).isTrue();
  }
}
