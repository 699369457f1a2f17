package io.actormesh.runtime.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolSizesTest {
  private static final String MAX = ".fork-join-executor.parallelism-max";

  @Test
  void smallHeapLimitsEachPoolButKeepsItsMinimum() {
    assertThat(PoolSizes.limits(ConfigFactory.defaultReference(), 64, 6))
        .isEqualTo(
            Map.of(
                "actormesh.dispatchers.service" + MAX,
                6,
                "pekko.actor.default-dispatcher" + MAX,
                8,
                "pekko.actor.internal-dispatcher" + MAX,
                6,
                "pekko.remote.default-remote-dispatcher" + MAX,
                3));
  }

  @Test
  void largeHeapChangesNothing() {
    assertThat(PoolSizes.limits(ConfigFactory.defaultReference(), 64, 64)).isEmpty();
  }

  @Test
  void poolThatTheApplicationHasSizedIsUnchanged() {
    Config application =
        ConfigFactory.parseString(
                "pekko.actor.default-dispatcher.fork-join-executor.parallelism-factor = 2")
            .withFallback(ConfigFactory.defaultReference());

    assertThat(PoolSizes.limits(application, 64, 6))
        .hasSize(3)
        .doesNotContainKey("pekko.actor.default-dispatcher" + MAX);
  }
}
