package io.actormesh.runtime.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionLogFilterTest {

  @ParameterizedTest
  @CsvSource({
    "compress.InboundActorRefCompression, false",
    "compress.InboundManifestCompression, false",
    "Association, true"
  })
  void omitsOnlyTheCompressionWarningsOfArtery(String name, boolean logged) throws Exception {
    Class<?> source = Class.forName("org.apache.pekko.remote.artery." + name);
    ActorSystem system =
        ActorSystem.create(
            "test",
            PartitionLogFilter.addTo(
                ConfigFactory.parseString("pekko.actor.provider = local")
                    .withFallback(ConfigFactory.defaultReference())));
    try {
      LoggingAdapter log = Logging.getLogger(system, source);

      assertThat(log.isWarningEnabled()).isEqualTo(logged);
      assertThat(log.isErrorEnabled()).isTrue();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
