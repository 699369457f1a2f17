package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

class RegionRegistrationTest {

  private final ActorSystem system =
      ActorSystem.create("regions", ConfigFactory.parseString("pekko.actor.provider = local"));
  private final TestKit region = new TestKit(system);
  private final BlockingQueue<Runnable> timers = new LinkedBlockingQueue<>();
  private final AtomicInteger runs = new AtomicInteger();

  @AfterEach
  void stop() {
    TestKit.shutdownActorSystem(system);
  }

  @Test
  void taskRunsOnceRegionHasRegisteredWithCoordinator() throws Exception {
    Runnable timeout = start();

    reply(Set.of());
    Runnable nextPoll = timers.take();
    assertThat(runs).hasValue(0);

    nextPoll.run();
    await()
        .until(
            () -> {
              // On a busy machine, the ask can time out before the test replies. In that case, run
              // the timer to trigger another poll.
              if (region.msgAvailable()) {
                reply(Set.of(new Address("pekko", "regions")));
              } else if (!timers.isEmpty()) {
                timers.remove().run();
              }
              return runs.get() == 1;
            });
    timeout.run();
    assertThat(runs).hasValue(1);
  }

  @Test
  void taskRunsWhenTimeoutExpires() throws Exception {
    start().run();

    assertThat(runs).hasValue(1);
  }

  /**
   * Calls {@link RegionRegistration#await} and returns the scheduled task that triggers its
   * timeout.
   */
  private Runnable start() throws InterruptedException {
    RegionRegistration.await(
        region.getRef(),
        Duration.ofDays(1),
        (delay, task) -> timers.add(task),
        runs::incrementAndGet);
    return timers.take();
  }

  private void reply(Set<Address> regions) {
    region.expectMsg(Duration.ofSeconds(30), ShardRegion.getCurrentRegionsInstance());
    region.reply(new ShardRegion.CurrentRegions(CollectionConverters.asScala(regions).toSet()));
  }
}
