package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.await;
import static io.actormesh.membership.cluster.TestNode.offering;
import static io.actormesh.membership.cluster.TestNode.selectable;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.settings.FormationMethod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the example in {@code cluster-membership/README.md}. */
class ReadmeExampleTest {

  @Test
  void peerSeesAServiceUntilItsNodeDrains() {
    try (TestNode first = TestNode.create("a");
        TestNode second = TestNode.create("b")) {
      FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
      Membership a = first.start(seeds);
      Membership b = second.start(seeds);
      await(a.join());
      await(b.join());

      await(b.registry().publish(offering("greeter")));
      assertThat(selectable(a.registry().snapshot(), "greeter")).containsExactly(b.self());

      await(b.drain());
      assertThat(selectable(a.registry().snapshot(), "greeter")).isEmpty();
    }
  }
}
