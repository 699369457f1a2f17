package io.actormesh.durable.entities;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.state.StateInternals;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link DurableStateContract} on an H2 file database with default settings, in which
 * identifiers are case-sensitive.
 */
class H2DurableStateTest extends DurableStateContract {

  private static String url;
  private static MeshCluster mesh;

  @BeforeAll
  static void setUp(@TempDir Path folder) throws SQLException {
    url = "jdbc:h2:file:" + folder.resolve("state");
    run(StateInternals.h2PersistenceScript());
    mesh = start("actormesh.state.url = \"" + url + "\"");
  }

  @AfterAll
  static void tearDown() {
    mesh.close();
  }

  @Override
  MeshCluster mesh() {
    return mesh;
  }

  @Override
  void execute(String sql) throws SQLException {
    run(sql);
  }

  private static void run(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void theWarmUpLeavesNoVisibleEvents() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet events =
            statement.executeQuery("select * from \"event_journal\" where not \"deleted\"")) {
      assertThat(events.next()).isFalse();
    }
  }
}
