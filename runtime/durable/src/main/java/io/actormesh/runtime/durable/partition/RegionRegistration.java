package io.actormesh.runtime.durable.partition;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/**
 * Waits until a shard region has registered with its coordinator.
 *
 * <p>When several nodes start at the same time, the coordinator often starts a few seconds after
 * the shard regions. Waiting avoids the spurious warnings that a region logs if it has to buffer
 * messages during that time.
 */
final class RegionRegistration {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(1);

  private RegionRegistration() {}

  /**
   * Runs a task once the shard region has registered with its coordinator. The task also runs if
   * the timeout expires first, so that Pekko's warnings about a missing coordinator are not
   * suppressed indefinitely.
   */
  static void await(ActorRef region, Duration timeout, Timers timers, Runnable task) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    var unused = done.thenRun(task);
    timers.schedule(timeout, () -> done.complete(false));
    poll(region, timers, done);
  }

  private static void poll(ActorRef region, Timers timers, CompletableFuture<Boolean> done) {
    var unused =
        Patterns.ask(region, ShardRegion.getCurrentRegionsInstance(), ASK_TIMEOUT)
            .whenComplete(
                (reply, failure) -> {
                  // A shard region that has not registered with a coordinator yet replies with an
                  // empty set of regions.
                  if (reply instanceof ShardRegion.CurrentRegions current
                      && !current.getRegions().isEmpty()) {
                    done.complete(true);
                  } else if (!done.isDone()) {
                    timers.schedule(POLL_INTERVAL, () -> poll(region, timers, done));
                  }
                });
  }
}
