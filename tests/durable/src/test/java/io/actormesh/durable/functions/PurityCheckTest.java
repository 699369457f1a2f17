package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.durable.functions.Bags.Add;
import io.actormesh.durable.functions.Bags.Added;
import io.actormesh.durable.functions.Bags.Bag;
import io.actormesh.durable.functions.Bags.Command;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only edition 2027.1 rejects the impure functions that Preview 7 has run. */
class PurityCheckTest {

  private static final ServiceContract<Command> BAG = Bags.contract("bag");

  @Test
  void earlierEditionRunsImpureFunctions() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh { services.bag.deadline = 60 s }")
            .each((node, index) -> node.host(Bags.builder(BAG).build(), Placement.keyed("id")))
            .start()) {
      ServiceClient<Command> bags = mesh.client(BAG);

      Bag random = get(bags.askWithStatus(to -> new Add("a", List.of("random"), to)));
      Bag preview = get(bags.ask(to -> new Bags.Preview("a", 0, to)));

      assertThat(random.items()).hasSize(1);
      assertThat(preview.items()).containsExactly("preview");
    }
  }

  @Test
  void unitTestFollowsTheEditionOfTheApplication(@TempDir Path resources) throws IOException {
    assertThat(preview().items()).containsExactly("preview");

    Files.writeString(resources.resolve("application.conf"), "secret = ${UNSET}");
    Thread thread = Thread.currentThread();
    ClassLoader original = thread.getContextClassLoader();
    try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, original)) {
      thread.setContextClassLoader(loader);
      assertThatThrownBy(PurityCheckTest::preview).hasMessageContaining("decision for Preview");
    } finally {
      thread.setContextClassLoader(original);
    }
  }

  private static Bag preview() {
    DurableEntity<Command, Added, Bag> entity = Bags.builder(BAG).build();
    Bag bag = entity.replay("ann", List.of(Added.of("a")));
    return entity.apply(bag, new Bags.Preview("ann", 0, TestInbox.<Bag>create().getRef())).state();
  }
}
