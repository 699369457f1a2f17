package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.PermitWaiter;
import io.actormesh.throttle.Work;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Shape;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.jspecify.annotations.Nullable;

/** A stage logic that has a {@link PermitWaiter}, and runs its wake-ups and its timer. */
abstract class WaitingStageLogic extends TimerGraphStageLogic {

  private static final long NO_TIMER = Long.MAX_VALUE;

  private final Limiter limiter;
  private final LongSupplier clock;
  private @Nullable PermitWaiter waiter;

  /** The delay with which the pending timer was scheduled. */
  private long timerNanos = NO_TIMER;

  WaitingStageLogic(Shape shape, Limiter limiter, LongSupplier clock) {
    super(shape);
    this.limiter = limiter;
    this.clock = clock;
  }

  /** Returns the properties of the elements. */
  Work work() {
    return Work.ONE;
  }

  /** Invoked when the oldest waiting element has received its permit. */
  void onPermit() {}

  /** Invoked after each wake-up and timer. */
  void afterWakeUp() {}

  final PermitWaiter waiter() {
    return requireNonNull(waiter);
  }

  /** Acquires a permit and returns true, or returns false and invokes {@link #onPermit} later. */
  final boolean acquireOrWait() {
    if (waiter().acquireOrReserve()) {
      return true;
    }
    wakeUpWithin(waiter().delayNanos());
    return false;
  }

  /** Starts the timer, unless it will already fire within the given time. */
  final void wakeUpWithin(long nanos) {
    if (nanos < timerNanos) {
      timerNanos = nanos;
      scheduleOnce(Done.done(), Duration.ofNanos(nanos));
    }
  }

  @Override
  public void preStart() {
    AsyncCallback<Done> wakeUp = createAsyncCallback(done -> onWakeUp());
    waiter = new PermitWaiter(limiter, work(), clock, () -> wakeUp.invoke(Done.done()));
  }

  @Override
  public final void onTimer(Object key) {
    timerNanos = NO_TIMER;
    waiter().onTimer();
    onWakeUp();
  }

  private void onWakeUp() {
    while (waiter().isWaiting() && !isStopping() && waiter().takePermit()) {
      onPermit();
    }
    if (waiter().isWaiting()) {
      wakeUpWithin(waiter().delayNanos());
    }
    afterWakeUp();
  }

  /** Returns whether {@link #onPermit} has failed the stage, so no more elements may start. */
  boolean isStopping() {
    return false;
  }

  @Override
  public void postStop() {
    if (waiter != null) {
      waiter.close();
    }
  }
}
