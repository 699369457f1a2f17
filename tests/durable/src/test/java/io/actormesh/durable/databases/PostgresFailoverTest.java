package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static io.actormesh.test.Stages.succeeds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diaries;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a node whose JDBC URL lists a primary and its asynchronous standby. */
@Tag("full")
class PostgresFailoverTest {

  @Test
  void theNodeFollowsThePrimaryAndLeavesNoGapAfterALossyPromotion() throws Exception {
    try (PostgresServer primary = PostgresServer.start();
        PostgresServer standby = primary.startStandby();
        Diaries diaries = new Diaries(1, settings(primary, standby))) {
      get(diaries.append("account", "e1"));
      get(diaries.append("account", "e2"));
      await().atMost(30, SECONDS).ignoreExceptions().until(() -> storedEventCount(standby) == 2);

      // While only the standby is reachable, the pool must not keep read-only connections to it.
      primary.crash();
      diaries.awaitAdmin("/health/ready", "Failed to access the state database");
      assertThat(diaries.mesh().node(0).ready()).isTrue();
      primary.startProcess();
      diaries.awaitWritable();

      standby.crash();
      get(diaries.append("account", "e3"));
      primary.crash();
      standby.startProcess();
      standby.execute("select pg_promote()");
      diaries.awaitWritable();

      assertThat(diaries.read("account")).containsExactly("e1", "e2");
      await().atMost(30, SECONDS).until(() -> succeeds(diaries.append("account", "after e2")));
      assertThat(diaries.recover("account")).containsExactly("e1", "e2", "after e2");
    }
  }

  private static String settings(PostgresServer first, PostgresServer second) {
    return Sql.settings(
        "jdbc:postgresql://127.0.0.1:"
            + first.port()
            + ",127.0.0.1:"
            + second.port()
            + "/postgres");
  }

  private static long storedEventCount(PostgresServer server) throws SQLException {
    return server.count("event_journal where persistence_id = 'diary|account'");
  }
}
