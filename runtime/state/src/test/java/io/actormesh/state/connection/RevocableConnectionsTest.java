package io.actormesh.state.connection;

import static io.actormesh.test.Stages.succeeds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class RevocableConnectionsTest {
  private final RevocableConnections connections = new RevocableConnections();

  @Test
  void statementThatWaitsForALockDoesNotCommitAfterTheRevocation() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      database.execute("create table event (id int)");
      try (Connection lock = Sql.connect(database.url());
          Connection writer = Sql.connect(database.url())) {
        connections.add(writer);
        lock.setAutoCommit(false);
        Sql.execute(lock, "lock table event in share mode");
        CompletableFuture<Void> write = CompletableFuture.runAsync(() -> insert(writer));
        await().atMost(30, SECONDS).until(() -> database.blockedSessions() == 1);

        connections.revoke();

        assertThat(succeeds(write)).isFalse();
        await().atMost(30, SECONDS).until(() -> database.blockedSessions() == 0);
        assertThatThrownBy(() -> connections.add(lock)).hasMessageContaining("rejected");
      }
      assertThat(database.count("event")).isZero();
    }
  }

  private static void insert(Connection connection) {
    try {
      Sql.execute(connection, "insert into event values (1)");
    } catch (SQLException e) {
      throw new CompletionException(e);
    }
  }
}
