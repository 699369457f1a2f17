package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Counter.Increment;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class PostgresDurableStateTest extends DurableStateContract {

  private static PostgresServer database;
  private static MeshCluster mesh;

  @BeforeAll
  static void setUp() throws Exception {
    database = PostgresServer.start();
    mesh = start(database.settings());
  }

  @AfterAll
  static void tearDown() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  @Override
  MeshCluster mesh() {
    return mesh;
  }

  @Override
  void execute(String sql) throws SQLException {
    database.execute(sql);
  }

  @Test
  void callsFailFastDuringDatabaseOutageAndNoDataIsLost() throws Exception {
    call("away", Increment::new);
    database.crash();
    try {
      await()
          .atMost(30, SECONDS)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> call("away", Increment::new))
                      .hasMessageContainingAll("MESH-STATE-UNAVAILABLE", "failing fast"));
    } finally {
      database.startProcess();
    }
    assertThat(incrementWithRetry("away")).isEqualTo(2);
  }
}
