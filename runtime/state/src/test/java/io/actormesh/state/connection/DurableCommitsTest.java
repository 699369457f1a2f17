package io.actormesh.state.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.state.sql.Jdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurableCommitsTest {

  @TempDir private Path folder;

  private String url() {
    return "jdbc:h2:file:" + folder.resolve("state");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";write_delay=5000"})
  void acknowledgedWriteToAnH2FileSurvivesACrash(String options) throws SQLException {
    for (int crashes = 1; crashes <= 2; crashes++) {
      Connection connection = StateDriver.open(url() + options, new Properties());
      Jdbc.execute(connection, "CREATE TABLE IF NOT EXISTS events (id INT)");
      Jdbc.update(connection, "INSERT INTO events VALUES (1)");
      Jdbc.execute(connection, "SHUTDOWN IMMEDIATELY");
    }

    try (Connection connection = DriverManager.getConnection(url())) {
      assertThat(Jdbc.strings(connection, "SELECT id FROM events")).hasSize(2);
    }
  }

  @Test
  void userWhoCannotRemoveTheDelayIsRefusedUntilAnAdministratorHas() throws SQLException {
    String url = url() + ";USER=shop;PASSWORD=secret";
    try (Connection admin = DriverManager.getConnection(url())) {
      Jdbc.execute(admin, "CREATE USER shop PASSWORD 'secret'");

      assertThatThrownBy(() -> StateDriver.open(url, new Properties()))
          .hasMessageContaining("SET WRITE_DELAY 0");

      Jdbc.execute(admin, "SET WRITE_DELAY 0");
      StateDriver.open(url, new Properties()).close();
    }
  }
}
