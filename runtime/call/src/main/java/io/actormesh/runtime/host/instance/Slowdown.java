package io.actormesh.runtime.host.instance;

/**
 * Detects that an instance has become much slower than is typical. A pause delays only the calls
 * that are open during it, so a slowdown requires a slow call that has started after another one
 * ended. This class is thread-safe, although concurrent samples may overwrite each other.
 */
final class Slowdown {
  private enum State {
    NONE,
    SUSPECTED,
    CONFIRMED
  }

  private volatile State state = State.NONE;
  private volatile long suspectedNanos;

  void record(boolean slow, long startNanos, long endNanos) {
    if (state == State.NONE) {
      if (slow) {
        suspectedNanos = endNanos;
        state = State.SUSPECTED;
      }
    } else if (!slow) {
      state = State.NONE;
    } else if (startNanos - suspectedNanos >= 0) {
      state = State.CONFIRMED;
    }
  }

  boolean isConfirmed() {
    return state == State.CONFIRMED;
  }
}
