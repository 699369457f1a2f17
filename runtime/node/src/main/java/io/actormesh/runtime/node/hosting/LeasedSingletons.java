package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.Subscription;
import io.actormesh.membership.lease.LeasedWork;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The singleton instances of this node, as work under the majority lease. A <em>term</em> is a
 * period in which instances may run. It ends with {@link #stop}, and an instance never outlasts the
 * term in which it requested its fencing token. This class is thread-safe.
 */
final class LeasedSingletons implements LeasedWork {

  private final BooleanSupplier fenced;
  private final BooleanSupplier running;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** The number of the current term, which is even, or an odd number between two terms. */
  private final AtomicLong term = new AtomicLong();

  LeasedSingletons(BooleanSupplier fenced, BooleanSupplier running) {
    this.fenced = fenced;
    this.running = running;
  }

  /** Returns the current term. Between two terms, the result is never {@link #isCurrent}. */
  long term() {
    return term.get();
  }

  boolean isCurrent(long candidate) {
    return candidate % 2 == 0 && candidate == term.get();
  }

  /** Registers a listener for the start and the end of each term. It must not block or log. */
  Subscription subscribe(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public boolean isFenced() {
    return fenced.getAsBoolean();
  }

  @Override
  public boolean isRunning() {
    return running.getAsBoolean();
  }

  @Override
  public void stop() {
    term.updateAndGet(current -> current | 1);
    listeners.forEach(Runnable::run);
  }

  @Override
  public void resume() {
    term.updateAndGet(current -> current + current % 2);
    listeners.forEach(Runnable::run);
  }
}
