package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the limit on durable entities with a simulated heap. */
class EntityMemoryTest {

  private long collections;
  private double retained;
  private double promoted;
  private double claimed;
  private double live;
  private int fullCollections;
  private long now;
  private final EntityMemory memory =
      new EntityMemory(
          new EntityMemory.Heap(
              () -> collections, () -> retained, () -> promoted, () -> claimed, this::collectFully),
          () -> now);
  private final AtomicInteger requests = new AtomicInteger();

  private EntityMemory.Share service(int entities) {
    EntityMemory.Share share = memory.join(requests::incrementAndGet);
    share.add(entities);
    return share;
  }

  private void collect(double retainedRatio, double promotedRatio) {
    collections++;
    retained = retainedRatio;
    promoted = promotedRatio;
    memory.poll();
  }

  private void collectFully() {
    collections++;
    fullCollections++;
    retained = live;
    claimed = live;
  }

  private static int passivate(EntityMemory.Share share, int idle) {
    int wanted = share.excess();
    int stopped = Math.min(wanted, idle);
    share.add(-stopped);
    share.onPassivated(wanted, stopped);
    return stopped;
  }

  @Test
  void heapWithRoomLimitsNothing() {
    EntityMemory.Share carts = service(1_000_000);
    collect(0.79, 0.79);

    assertThat(carts.excess()).isZero();
    assertThat(requests).hasValue(0);
    assertThat(memory.warnings()).isEmpty();
  }

  @Test
  void everyServicePassivatesItsShareAndTheWarningExpires() {
    EntityMemory.Share carts = service(9000);
    EntityMemory.Share users = service(1000);
    collect(1, 0.66);
    memory.poll();

    assertThat(requests).hasValue(2);
    assertThat(users.excess()).isBetween(350, 400);
    assertThat(passivate(carts, 9000)).isBetween(3150, 3600);
    assertThat(memory.warnings()).singleElement().asString().contains("-Xmx");
    now += 301_000_000_000L;
    assertThat(memory.warnings()).isEmpty();
  }

  @Test
  void promotionsLimitTheEntitiesBeforeTheOldGenerationIsCollected() {
    EntityMemory.Share carts = service(1000);
    collect(0, 0.86);

    assertThat(carts.excess()).isPositive();
  }

  @Test
  void entitiesAreLimitedBeforeAnOldGenerationOfFixedSizeOverflows() {
    EntityMemory.Share carts = service(1000);
    claimed = 0.94;
    live = 0.93;
    collect(0.25, 0.6);

    assertThat(carts.excess()).isPositive();
    collect(0.93, 0.65);
    assertThat(fullCollections).isOne();
  }

  @Test
  void garbageInAnOldGenerationOfFixedSizePassivatesNothing() {
    EntityMemory.Share carts = service(1000);
    claimed = 0.94;
    live = 0.3;
    collect(0.25, 0.6);

    assertThat(carts.excess()).isZero();
    assertThat(memory.warnings()).isEmpty();
  }

  @Test
  void nodeWithFewEntitiesRequestsNoCollection() {
    service(HeapLimit.MIN_ENTITIES);
    claimed = 0.99;
    collect(0.25, 0.6);

    assertThat(fullCollections).isZero();
  }

  @Test
  void unchangedMeasurementDoesNotLowerTheLimitAgainAndRoomLiftsIt() {
    EntityMemory.Share carts = service(1000);
    collect(1, 0.66);
    int limit = memory.limit();
    assertThat(passivate(carts, 1000)).isPositive();

    collect(1, 0.66);
    assertThat(memory.limit()).isEqualTo(limit);
    collect(0.5, 0.4);
    assertThat(memory.limit()).isBetween(limit + 1, 1000);
    collect(0.3, 0.2);
    assertThat(memory.limit()).isEqualTo(HeapLimit.NONE);
  }

  @Test
  void limitRecoversWhileOtherDataKeepsTheHeapAboveTheTarget() {
    EntityMemory.Share carts = service(HeapLimit.MIN_ENTITIES);
    collect(0.99, 0.99);

    for (int round = 0; round < 50; round++) {
      int before = memory.limit();
      collect(0.7 + round / 10_000.0, 0.7);
      carts.add(memory.limit() - before);
    }

    assertThat(memory.limit()).isGreaterThan(1000);
  }

  @Test
  void entityIsRejectedOnlyIfNoServiceHasAnIdleOne() {
    EntityMemory.Share busy = service(900);
    EntityMemory.Share other = service(100);
    collect(0.95, 0.63);

    assertThat(passivate(busy, 0)).isZero();
    assertThat(memory.tryAdmit()).isTrue();
    assertThat(passivate(other, 0)).isZero();
    assertThat(memory.tryAdmit()).isFalse();
    assertThat(passivate(busy, 900)).isPositive();
    assertThat(memory.tryAdmit()).isTrue();
  }

  @Test
  void fewEntitiesRunInAHeapThatIsFullOfOtherData() {
    EntityMemory.Share carts = service(HeapLimit.MIN_ENTITIES);
    collect(0.99, 0.99);

    assertThat(passivate(carts, 0)).isZero();
    assertThat(memory.tryAdmit()).isTrue();
  }
}
