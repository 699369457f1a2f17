package io.actormesh.membership.cluster;

import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Decides whether this node must exit when it has no majority. This class is thread-safe. */
final class ExitPolicy {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ExitPolicy.class);
  private static final String SETTING = "actormesh.cluster.without-majority";
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The number of searches after the node is ready, while its main method may start singletons. */
  private static final int STARTUP_SEARCHES = 10;

  private final ActorSystem<?> system;
  private final WithoutMajority mode;
  private volatile Optional<String> unleasedWork = Optional.empty();

  ExitPolicy(ActorSystem<?> system) {
    this.system = system;
    this.mode = system.settings().config().getEnum(WithoutMajority.class, WithoutMajority.KEY);
    reasonToExit().ifPresent(ExitPolicy::logExit);
  }

  /** Searches for Pekko singletons and shards at startup, and whenever the lease is not held. */
  void watch(BooleanSupplier starting, BooleanSupplier confirmed) {
    watch(starting, confirmed, STARTUP_SEARCHES);
  }

  private void watch(BooleanSupplier starting, BooleanSupplier confirmed, int remaining) {
    if (remaining > 0 || !confirmed.getAsBoolean()) {
      search();
    }
    if (unleasedWork.isEmpty()) {
      int next = starting.getAsBoolean() ? remaining : Math.max(0, remaining - 1);
      Timers.of(system).schedulePoll(INTERVAL, () -> watch(starting, confirmed, next));
    }
  }

  private void search() {
    try {
      unleasedWork =
          PekkoSingletons.findAny(system)
              .map(
                  path ->
                      "its application runs a Pekko singleton or shard region, which has no lease ("
                          + path
                          + ")");
    } catch (LinkageError | RuntimeException e) {
      unleasedWork =
          Optional.of("it cannot search for its application's Pekko singletons (" + e + ")");
    }
    if (mode == WithoutMajority.AUTO) {
      unleasedWork.ifPresent(ExitPolicy::logExit);
    } else if (mode == WithoutMajority.SERVE) {
      unleasedWork.ifPresent(
          work ->
              LOG.warn(
                  "This node keeps running without a majority, although {}. That work can run twice during a partition. To prevent this, remove {}",
                  work,
                  SETTING));
    }
  }

  private static void logExit(String reason) {
    LOG.info("This node will exit if it loses its majority, because {}. See {}", reason, SETTING);
  }

  boolean runsUnleasedWork() {
    return unleasedWork.isPresent();
  }

  /** Returns a clause that states why this node must exit, or empty if it may keep serving. */
  Optional<String> reasonToExit() {
    return switch (mode) {
      case AUTO -> unleasedWork;
      case SERVE -> Optional.empty();
      case EXIT ->
          Optional.of("its configuration sets a split brain strategy or without-majority = exit");
    };
  }
}
