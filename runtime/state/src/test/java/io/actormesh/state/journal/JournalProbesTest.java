package io.actormesh.state.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class JournalProbesTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));

  private final ActorRef actor = Adapter.toClassic(KIT.createTestProbe().getRef());
  private final JournalProbes probes = new JournalProbes(ConfigFactory.load());

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void probeConfirmsOnlyItsOwnNumberForItsOwnActorOnce() {
    probes.begin("cart", actor).complete(3);
    assertThat(probes.confirms("cart", actor, 3)).isTrue();
    assertThat(probes.confirms("cart", actor, 3)).isFalse();

    probes.begin("cart", actor).complete(3);
    assertThat(probes.confirms("cart", actor, 0)).isFalse();

    probes.begin("cart", actor).complete(3);
    assertThat(probes.confirms("cart", Adapter.toClassic(KIT.createTestProbe().getRef()), 3))
        .isFalse();
  }

  @Test
  void writeThatEndsDuringTheQueryInvalidatesTheProbe() {
    JournalProbes.Probe probe = probes.begin("cart", actor);
    probes.onWriteEnded("cart");
    probe.complete(0);

    assertThat(probes.confirms("cart", actor, 0)).isFalse();
  }
}
