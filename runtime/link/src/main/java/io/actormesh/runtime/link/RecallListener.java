package io.actormesh.runtime.link;

import java.util.concurrent.atomic.AtomicReference;

/** The listeners to notify when a caller cancels a call. Thread-safe. */
final class RecallListener extends AtomicReference<Runnable> {

  private static final Runnable NO_LISTENER = new NoOp();
  private static final Runnable RECALLED = new NoOp();

  RecallListener() {
    super(NO_LISTENER);
  }

  /** Adds a listener. The listener runs immediately if the call has already been recalled. */
  void add(Runnable listener) {
    Runnable previous =
        getAndUpdate(current -> current == RECALLED ? RECALLED : combine(current, listener));
    if (previous == RECALLED) {
      listener.run();
    }
  }

  /** Marks the call as recalled and returns the combined listener to run. */
  Runnable markRecalled() {
    return getAndSet(RECALLED);
  }

  private static Runnable combine(Runnable first, Runnable second) {
    if (first == NO_LISTENER) {
      return second;
    }
    return () -> {
      first.run();
      second.run();
    };
  }

  private static final class NoOp implements Runnable {
    @Override
    public void run() {}
  }
}
