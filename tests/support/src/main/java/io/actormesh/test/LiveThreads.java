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
    return except(Set.of()).map(Thread::getName);
  }

  /** Returns the threads of {@link #names}, except for those that earlier tests have left. */
  public static Stream<Thread> except(Set<Thread> earlier) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlier.contains(thread))
        .filter(Thread::isAlive)
        .filter(thread -> !thread.getName().contains("dispatcher"));
  }
}
