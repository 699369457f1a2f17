package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class KeySuspensionsTest {

  @Test
  void waitForAnActorThatDoesNotStopFailsAfterTenSeconds() {
    KeySuspensions<String> suspensions = new KeySuspensions<>();
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    KeySuspensions.Actors stuck = (key, force) -> false;
    suspensions.suspend("key", stopped, 0);

    assertThat(suspensions.stopActors(stuck, Duration.ofMillis(9_999).toNanos())).isTrue();
    assertThat(stopped).isNotDone();
    assertThat(suspensions.stopActors(stuck, Duration.ofSeconds(10).toNanos())).isFalse();

    assertThatThrownBy(() -> stopped.getNow(Done.getInstance()))
        .hasCauseInstanceOf(StuckEntityException.class);
  }
}
