package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

class RegionRegistrationTest {

  private static final Duration TIMEOUT = Duration.ofDays(1);

  private final ActorSystem system =
      ActorSystem.create("regions", ConfigFactory.parseString("pekko.actor.provider = local"));
  private final TestKit region = new TestKit(system);
  private final VirtualTime time = new VirtualTime();
  private final AtomicInteger runs = new AtomicInteger();

  @AfterEach
  void stop() {
    TestKit.shutdownActorSystem(system);
  }

  @Test
  void taskRunsOnceRegionHasRegisteredWithCoordinator() {
    start();

    reply(Set.of());
    // The timeout and the next poll are pending.
    await().until(() -> time.pendingTimers() == 2);
    assertThat(runs).hasValue(0);

    time.runNext();
    await()
        .until(
            () -> {
              // On a busy machine, the ask can time out before the test replies. In that case, run
              // the timer to trigger another poll.
              if (region.msgAvailable()) {
                reply(Set.of(new Address("pekko", "regions")));
              } else if (time.pendingTimers() == 2) {
                time.runNext();
              }
              return runs.get() == 1;
            });
    time.advance(TIMEOUT);
    assertThat(runs).hasValue(1);
  }

  @Test
  void taskRunsWhenTimeoutExpires() {
    start();

    time.advance(TIMEOUT);

    assertThat(runs).hasValue(1);
  }

  private void start() {
    RegionRegistration.await(region.getRef(), TIMEOUT, time, runs::incrementAndGet);
  }

  private void reply(Set<Address> regions) {
    region.expectMsg(Duration.ofSeconds(30), ShardRegion.getCurrentRegionsInstance());
    region.reply(new ShardRegion.CurrentRegions(CollectionConverters.asScala(regions).toSet()));
  }
}
