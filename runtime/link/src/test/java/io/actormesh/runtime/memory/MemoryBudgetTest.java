package io.actormesh.runtime.memory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.memory.MemoryBudget.Ceiling;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private final MemoryBudget budget = new MemoryBudget("bodies", 800, () -> 0, holder -> {});

  private @Nullable Share reserve(String service, long bytes, long held, Ceiling ceiling) {
    return budget.tryReserve(Claimant.of(service, "upload", null), bytes, held, ceiling);
  }

  @Test
  void lowerCeilingsLeaveRoomForSmallReservations() {
    Share first = requireNonNull(reserve("a", 400, 0, Ceiling.HALF));
    assertThat(reserve("a", 1, 0, Ceiling.HALF)).isNull();
    assertThat(reserve("b", 300, 0, Ceiling.LARGE)).isNotNull();
    assertThat(reserve("c", 100, 0, Ceiling.LARGE)).isNull();
    assertThat(reserve("c", 100, 0, Ceiling.FULL)).isNotNull();
    assertThat(reserve("d", 1, 0, Ceiling.FULL)).isNull();

    first.release(400);

    assertThat(budget.usage()).isEqualTo(new MemoryUsage("bodies", 800, 400, 800, 3));
  }

  @Test
  void oneReservationMayExceedANearlyEmptyBudget() {
    assertThat(reserve("a", 100, 0, Ceiling.FULL)).isNotNull();
    assertThat(reserve("a", 1000, 0, Ceiling.LARGE)).isNotNull();
    assertThat(reserve("a", 1000, 1000, Ceiling.LARGE)).isNotNull();
    assertThat(reserve("a", 1000, 0, Ceiling.LARGE)).isNull();
  }

  @Test
  void oneServiceCannotUseUpTheBudget() {
    long granted =
        IntStream.range(0, 80).filter(i -> reserve("a", 10, 0, Ceiling.FULL) != null).count();

    assertThat(granted).isBetween(60L, 70L);
    assertThat(budget.reportRejection()).contains("a/upload");
    assertThat(reserve("b", 50, 0, Ceiling.HALF)).isNotNull();
  }
}
