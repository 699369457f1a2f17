package io.actormesh.durable.entities;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.StateInternals;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class MariaDbContractTest extends DatabaseContract {

  private @Nullable MariaDbServer server;

  @Override
  String startDatabase() throws Exception {
    server = MariaDbServer.start();
    return server.createDatabase("shop");
  }

  @Override
  void stopDatabase() throws Exception {
    if (server != null) {
      server.stop();
    }
  }

  @Test
  void caseInsensitiveTablesAreRejectedWithMigrationStatements() throws Exception {
    String url = requireNonNull(server).createDatabase("earlier") + "?allowMultiQueries=true";
    // Recreate the schema of the first release, which used the default collation.
    Sql.execute(
        url,
        StateInternals.script("mariadb")
            .replaceAll(" CHARACTER SET \\w+ COLLATE \\w+", "")
            .replace("LONGBLOB", "BLOB"));
    StateSettings settings = new StateSettings(url, "shop", "", Path.of("unused"), 1, false);

    Throwable failure = catchThrowable(() -> new JdbcStateStore().prepare(settings));

    assertThat(failure).hasMessageContaining("'ann' and 'Ann'");
    String message = requireNonNull(failure.getMessage());
    Sql.execute(url, message.substring(message.indexOf("ALTER TABLE")));
    new JdbcStateStore().prepare(settings);
  }
}
