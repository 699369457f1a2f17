package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.durable.functions.Baskets.Command;
import io.actormesh.durable.functions.Baskets.Count;
import io.actormesh.durable.functions.Baskets.Hold;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a database that does not support consumers. */
@Tag("full")
class MariaDbDeletionTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("basket", Command.class);

  @Test
  void concurrentlyRenewedEntitiesExpireAndAreErased() throws Exception {
    MariaDbServer server = MariaDbServer.start();
    try {
      String url = server.createDatabase("shop");
      try (MeshCluster mesh =
          MeshCluster.builder()
              .nodes(1)
              .config(Sql.settings(url) + "actormesh.services.default.deadline = 60 s")
              .each((node, index) -> node.host(Baskets.entity(CONTRACT), Placement.keyed("id")))
              .start()) {
        ServiceClient<Command> client = mesh.client(CONTRACT);
        IntStream.range(0, 100)
            .mapToObj(
                i ->
                    client.<Count>ask(
                        replyTo -> new Hold("k" + i % 20, Duration.ofHours(1), replyTo)))
            .toList()
            .forEach(Stages::get);
        Entities entities = mesh.entities("basket");
        assertThat(get(entities.keys("", 100))).hasSize(20);

        mesh.advance(Duration.ofHours(2));

        assertThat(get(entities.keys("", 100))).isEmpty();
        assertThat(Sql.count(url, "event_journal where persistence_id like 'basket|%'"))
            .isEqualTo(20);
      }
    } finally {
      server.stop();
    }
  }
}
