package io.actormesh.runtime.tap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the filtering and the bounded buffer of a tap. */
class CallTapTest {

  private static final TapFilter ALL = new TapFilter("", "", "", "", false);

  private final CallTap tap = new CallTap(() -> 0, true);

  @Test
  void filterMatchesOnlySpecifiedFields() {
    TapFilter failures = new TapFilter("stock", "reserve", "cart", "failed", false);

    assertThat(ALL.matches("stock", "reserve", "cart", "OK")).isTrue();
    assertThat(failures.matches("stock", "reserve", "cart", "MESH-DEADLINE")).isTrue();
    assertThat(failures.matches("stock", "reserve", "cart", "OK")).isFalse();
    assertThat(failures.matches("stock", "reserve", "web", "MESH-DEADLINE")).isFalse();
    assertThat(failures.matches("stock", "release", "cart", "MESH-DEADLINE")).isFalse();
    assertThat(new TapFilter("", "", "", "OK", false).matches("stock", "reserve", "cart", "OK"))
        .isTrue();
  }

  @Test
  void fullTapCountsDroppedCallsUntilDrained() {
    OpenTap open = tap.open(ALL);

    IntStream.range(0, OpenTap.CAPACITY + 7).forEach(call -> recordCall());
    ServedTap servedTap = new ServedTap(open);
    List<TapBatch> batches = servedTap.drainBatches("n1");

    assertThat(batches.stream().mapToInt(batch -> batch.calls().size()).sum())
        .isEqualTo(OpenTap.CAPACITY);
    assertThat(batches.stream().mapToLong(TapBatch::dropped).sum()).isEqualTo(7);
    recordCall();
    assertThat(servedTap.drainBatches("n1"))
        .singleElement()
        .satisfies(b -> assertThat(b.calls()).hasSize(1));
  }

  @Test
  void bodiesAreIncludedOnlyIfRequestedAndEnabled() {
    TapFilter withBodies = new TapFilter("", "", "", "", true);

    assertThat(tap.open(ALL).body(() -> "secret")).isEmpty();
    assertThat(tap.open(withBodies).body(() -> "secret")).isEqualTo("secret");
    assertThat(new CallTap(() -> 0, false).open(withBodies).body(() -> "secret"))
        .contains("actormesh.admin.tap-bodies is off");
  }

  @Test
  void closedTapIsRemoved() {
    OpenTap open = tap.open(ALL);
    tap.close(open);

    assertThat(tap.open()).isEmpty();
  }

  private void recordCall() {
    for (OpenTap each : tap.open()) {
      if (each.tryReserve("stock", "reserve", "cart", "OK")) {
        each.add(
            new TappedCall(
                0, "n1", "cart", "", "stock", "reserve", "OK", "n2/0", 1, 9, 1, 2, "", Map.of(), "",
                "", ""));
      }
    }
  }
}
