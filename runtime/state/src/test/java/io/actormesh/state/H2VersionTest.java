package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class H2VersionTest {

  @Test
  void includedVersionIsAccepted() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
      assertThat(JdbcStateDatabase.checkH2(connection.getMetaData().getDatabaseProductVersion()))
          .isEmpty();
    }
  }

  @Test
  void versionThatCanLoseEventsIsReportedWithTheFix() {
    assertThat(JdbcStateDatabase.checkH2("2.5.252"))
        .singleElement()
        .asString()
        .contains("2.5.252", "h2.version");
  }
}
