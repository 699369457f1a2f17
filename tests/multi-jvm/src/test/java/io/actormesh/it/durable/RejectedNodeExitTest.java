package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the exit of a process whose database is replaced while it runs. */
@JvmMeshTest(CartNode.class)
@Tag("full")
@StartsJvms
class RejectedNodeExitTest {

  @Test
  void nodeDrainsAndExitsWithCode1AndLogsTheFixLast(JvmMesh mesh) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      String user = database.name();
      database.execute("create schema staging; create user " + user + " superuser");
      JvmNodeBuilder staying = CartNodes.node(mesh, "staying", database);
      JvmNodeBuilder moved =
          CartNodes.node(mesh, "moved", database)
              .env("MESH_STATE_USER", user)
              .jvm("-Dpekko.coordinated-shutdown.exit-jvm=on");
      JvmNode rejected = mesh.start(List.of(staying, moved)).get(1);

      database.execute("alter user " + user + " set search_path = staging");
      database.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where usename = '" + user + "'");

      assertThat(rejected.awaitEnd(Duration.ofMinutes(2))).isOne();
      List<String> log = rejected.log().lines().toList();
      assertThat(log).anyMatch(line -> line.contains("Node moved drained in"));
      assertThat(log.subList(log.size() - 5, log.size()))
          .anyMatch(
              line -> line.contains("is not the database") && line.contains("MESH_STATE_URL"));
    }
  }
}
