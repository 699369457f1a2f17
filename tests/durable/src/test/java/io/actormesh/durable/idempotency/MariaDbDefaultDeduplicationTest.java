package io.actormesh.durable.idempotency;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Ledger;
import io.actormesh.runtime.events.Topic;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshClusterBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class MariaDbDefaultDeduplicationTest extends DefaultDeduplicationContract {

  private @Nullable MariaDbServer server;

  @Override
  String startDatabase() throws Exception {
    server = MariaDbServer.start();
    return server.createDatabase("shop");
  }

  @Test
  void topicIsRejectedAlthoughItsKeysCouldBeStored() throws Exception {
    String settings = Sql.settings(requireNonNull(server).createDatabase("topics"));
    MeshClusterBuilder mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(settings)
            .each((node, index) -> node.host(Topic.of("postings", Ledger.Posted.class)));

    assertThatThrownBy(() -> mesh.start().close())
        .hasStackTraceContaining("require PostgreSQL or H2");
  }

  @Override
  void stopDatabase() throws Exception {
    if (server != null) {
      server.stop();
    }
  }
}
