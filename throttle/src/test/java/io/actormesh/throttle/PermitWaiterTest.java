package io.actormesh.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.QueueDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs waiting streams in virtual time, with timers that fire only every 10 ms. */
class PermitWaiterTest {

  private static final long MILLISECOND = 1_000_000;
  private static final long TICK = 10 * MILLISECOND + 123;

  private final List<Client> clients = new ArrayList<>();
  private long now;

  /** A user's limiter, which offers only the public interface. */
  private record Custom(Limiter delegate) implements Limiter {
    @Override
    public Decision tryAcquire(Work work, long nowNanos) {
      return delegate.tryAcquire(work, nowNanos);
    }

    @Override
    public void admitAnyway(Work work, long nowNanos) {
      delegate.admitAnyway(work, nowNanos);
    }

    @Override
    public void release(Work work, Outcome outcome, long startedNanos, long nowNanos) {
      delegate.release(work, outcome, startedNanos, nowNanos);
    }

    @Override
    public String name() {
      return delegate.name();
    }

    @Override
    public long limit() {
      return delegate.limit();
    }

    @Override
    public int inFlight() {
      return delegate.inFlight();
    }
  }

  private record Element(@Override int flow, @Override long cost) implements Work {}

  /** A model of a rate-limited stream with an endless source. */
  private final class Client {
    final PermitWaiter waiter;
    long demand = Long.MAX_VALUE;
    long emitted;
    long timerNanos = Long.MAX_VALUE;
    boolean woken;

    Client(Limiter limiter, Work work) {
      waiter = new PermitWaiter(limiter, work, () -> now, () -> woken = true);
      clients.add(this);
    }

    void run() {
      woken = false;
      while (demand > 0 && (waiter.isWaiting() ? waiter.takePermit() : waiter.acquireOrReserve())) {
        waiter.releaseUnmeasured();
        demand--;
        emitted++;
      }
      timerNanos = waiter.isWaiting() ? now + waiter.delayNanos() : Long.MAX_VALUE;
    }
  }

  @CanIgnoreReturnValue
  private Client start(Limiter limiter, Work work) {
    Client client = new Client(limiter, work);
    client.run();
    return client;
  }

  private void runFor(long millis) {
    for (long end = now + millis * MILLISECOND; now < end; ) {
      now += TICK;
      for (Client client : clients) {
        if (client.timerNanos <= now) {
          client.waiter.onTimer();
          client.run();
        }
      }
      while (clients.stream().anyMatch(client -> client.woken)) {
        clients.stream().filter(client -> client.woken).forEach(Client::run);
      }
    }
  }

  private static Limiter rateLimiter(String kind, Rate rate) {
    return switch (kind) {
      case "per caller" -> new PerCallerRateLimiter("rate", () -> rate, 0);
      case "custom" -> new Custom(new RateLimiter("rate", rate, 0));
      default -> new RateLimiter("rate", rate, 0);
    };
  }

  @AfterEach
  void closeClients() {
    clients.forEach(client -> client.waiter.close());
  }

  @ParameterizedTest
  @CsvSource({
    "plain, 1, 1, 1", "plain, 10, 1, 1", "plain, 19, 1, 1", "plain, 100000, 1, 1",
    "plain, 1000, 100, 7", "plain, 1000, 3, 50", "per caller, 19, 1, 1", "per caller, 10000, 1, 1",
    "custom, 1, 1, 1", "custom, 19, 1, 1", "custom, 100, 1, 1", "custom, 1000, 2, 1",
    "custom, 1000, 3, 50", "custom, 100000, 10, 1"
  })
  void lateTimersDoNotLowerRate(String kind, int rate, int burst, int cost) {
    Client client =
        start(rateLimiter(kind, Rate.perSecond(rate).withBurst(burst)), new Element(0, cost));
    long initial = client.emitted;
    runFor(rate < 1000 ? 200_000 : 10_000);
    assertThat((double) (client.emitted - initial) * cost)
        .isCloseTo(rate * (now / 1e9), withinPercentage(1));
    assertThat((double) (client.emitted - 1) * cost).isLessThanOrEqualTo(burst + rate * now / 1e9);
  }

  @ParameterizedTest
  @CsvSource({
    "plain, 19",
    "plain, 700",
    "plain, 20000",
    "per caller, 700",
    "custom, 19",
    "custom, 700"
  })
  void streamsShareRateEqually(String kind, int rate) {
    Limiter limiter = rateLimiter(kind, Rate.perSecond(rate).withBurst(2));
    for (int i = 0; i < 5; i++) {
      start(limiter, Work.ONE);
    }
    runFor(rate < 100 ? 100_000 : 10_000);
    for (Client client : clients) {
      assertThat((double) client.emitted).isCloseTo(rate * (now / 1e9) / 5, withinPercentage(2));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "per caller", "custom"})
  void pausedStreamSavesUpOnlyBurst(String kind) {
    Client client = start(rateLimiter(kind, Rate.perSecond(1000).withBurst(5)), Work.ONE);
    client.demand = 1;
    now += 500 * MILLISECOND;
    runFor(100);
    client.emitted = 0;
    client.demand = Long.MAX_VALUE;
    client.run();
    assertThat(client.emitted).isEqualTo(5);
  }

  @Test
  void reusedClockReadingsDoNotEnlargeBurst() {
    Client client = new Client(rateLimiter("plain", Rate.perSecond(1_000_000)), Work.ONE);
    client.demand = 1;
    client.run();
    runFor(1000);
    client.demand = Long.MAX_VALUE;
    client.run();
    assertThat(client.emitted - 1).isEqualTo(100_000);
  }

  @Test
  void catchesUpAtMostOneSecondAfterPause() {
    Client client = start(rateLimiter("plain", Rate.perSecond(100).withBurst(1)), Work.ONE);
    now += 60_000 * MILLISECOND;
    runFor(1);
    assertThat(client.emitted).isEqualTo(102);
  }

  @Test
  void waitingCallerDoesNotDelayOtherCallers() {
    Limiter limiter = rateLimiter("per caller", Rate.perSecond(100));
    start(limiter, new Element(1, 100_000));
    Client other = start(limiter, new Element(2, 1));
    runFor(1000);
    assertThat(other.emitted).isEqualTo(110);
  }

  @Test
  void changedRateAppliesToWaitingElement() {
    var rate = new AtomicReference<>(new Rate(1, Duration.ofMinutes(1), 1));
    Client client = start(new RateLimiter("rate", rate::get, 0), Work.ONE);
    runFor(1000);
    rate.set(Rate.perSecond(100));
    runFor(1000);
    assertThat(client.emitted).isBetween(90L, 111L);
  }

  @Test
  void permitsAreReservedUntilStreamIsCanceled() {
    Limiter limiter = rateLimiter("plain", Rate.perSecond(10));
    Client client = start(limiter, Work.ONE);
    now += 100 * MILLISECOND;
    assertThat(limiter.tryAcquire(Work.ONE, now).admitted()).isFalse();
    client.waiter.onTimer();
    clients.remove(client);
    client.waiter.close();
    assertThat(limiter.tryAcquire(Work.ONE, now).admitted()).isTrue();
  }

  static Stream<Limiter> concurrencyLimitersWithOnePermit() {
    return Stream.of(
        new ConcurrencyLimiter("fixed", new FixedLimit(1)),
        new ConcurrencyLimiter("adaptive", new AdaptiveLimit(new QueueDelay(), 1, 1, 1)),
        new PerCallerConcurrencyLimiter("per caller", () -> 1),
        new Custom(new ConcurrencyLimiter("custom", new FixedLimit(1))));
  }

  @ParameterizedTest
  @MethodSource("concurrencyLimitersWithOnePermit")
  void releasesGoToStreamsInTurn(Limiter limiter) {
    Client first = new Client(limiter, Work.ONE);
    Client second = new Client(limiter, Work.ONE);
    assertThat(first.waiter.acquireOrReserve()).isTrue();
    for (int i = 0; i < 3; i++) {
      assertThat(second.waiter.acquireOrReserve()).isFalse();
      assertThat(first.waiter.acquireOrReserve()).isFalse();
    }
    Client holder = first;
    for (int i = 0; i < 6; i++) {
      Client next = clients.get((i + 1) % 2);
      next.woken = false;
      holder.waiter.release(Outcome.SUCCESS, now, now);
      assertThat(next.woken).isTrue();
      assertThat(holder.waiter.takePermit()).isFalse();
      assertThat(next.waiter.takePermit()).isTrue();
      holder = next;
    }
  }

  @ParameterizedTest
  @MethodSource("concurrencyLimitersWithOnePermit")
  void releaseOutsideStreamsReachesWaiterAndCancellationPassesItOn(Limiter limiter) {
    assertThat(limiter.tryAcquire(Work.ONE, now).admitted()).isTrue();
    Client canceled = start(limiter, Work.ONE);
    Client next = start(limiter, Work.ONE);
    limiter.release(Work.ONE, Outcome.SUCCESS, now, now);
    if (limiter instanceof Custom) {
      canceled.waiter.onTimer();
    }
    assertThat(canceled.woken).isTrue();
    clients.remove(canceled);
    canceled.waiter.close();
    assertThat(next.waiter.takePermit()).isTrue();
    assertThat(limiter.inFlight()).isEqualTo(1);
  }

  @Test
  void limiterExceptionFailsWaiterInsteadOfReleasingThread() {
    AtomicInteger divisor = new AtomicInteger(1);
    Limiter limiter = new ConcurrencyLimiter("broken", new FixedLimit(() -> 1 / divisor.get()));
    assertThat(limiter.tryAcquire(Work.ONE, now).admitted()).isTrue();
    Client client = start(limiter, Work.ONE);
    divisor.set(0);
    limiter.release(Work.ONE, Outcome.SUCCESS, now, now);
    assertThatThrownBy(client::run).isInstanceOf(ArithmeticException.class);
  }
}
