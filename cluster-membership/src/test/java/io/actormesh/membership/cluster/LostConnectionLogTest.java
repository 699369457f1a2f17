package io.actormesh.membership.cluster;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostConnectionLogTest {

  private final LostConnectionLog log =
      new LostConnectionLog(() -> Map.of("127.0.0.1:1", "a", "127.0.0.1:2", "b"), () -> false);

  @Test
  void listsEachConnectionLostBeforeRemovalOnce() {
    log.accept(
        view("1 -2 3")
            .withUnreachable(Map.of(id("2"), Set.of(id("1"), id("3")), id("1"), Set.of(id("2")))));
    log.accept(view("1d -2 -3").withUnreachable(Map.of(id("3"), Set.of(id("1")))));
    assertThat(log.describe()).endsWith("lost between 127.0.0.1:3 and b; a and b.");
  }

  @Test
  void reportsThatNoConnectionFailureWasObserved() {
    log.accept(view("1 2 3"));
    assertThat(log.describe()).contains("no connection failures");
  }

  @Test
  void starvationIsNamedBeforeTheConnectionsThatItHasBroken() {
    LostConnectionLog starved = new LostConnectionLog(Map::of, () -> true);
    starved.accept(view("1 -2 3").withUnreachable(Map.of(id("2"), Set.of(id("1")))));

    assertThat(starved.describe())
        .containsSubsequence("starved of CPU time", "Connectivity was lost");
  }
}
