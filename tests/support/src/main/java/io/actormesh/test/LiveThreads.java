package io.actormesh.test;

import java.util.Set;
import java.util.stream.Stream;

/** Lists the live threads, so that tests can detect thread leaks. */
public final class LiveThreads {

  private LiveThreads() {}

  /**
   * Returns the names of all live threads except Pekko dispatcher threads. Dispatcher threads are
   * excluded because a late message occasionally makes a dispatcher start a new pool during
   * shutdown, and the pool's daemon thread then stays idle for a minute. A leaked actor system is
   * still detected by its scheduler thread.
   */
  public static Stream<String> names() {
    return namesExcept(Set.of());
  }

  /** Returns the {@link #names} without the given threads, which earlier tests may have left. */
  public static Stream<String> namesExcept(Set<Thread> earlier) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlier.contains(thread))
        .filter(Thread::isAlive)
        .map(Thread::getName)
        .filter(name -> !name.contains("dispatcher"));
  }
}
