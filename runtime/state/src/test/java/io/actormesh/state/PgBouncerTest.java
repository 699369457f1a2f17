package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Cart.AddItem;
import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.CartMesh;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.test.database.DatabasesPage;
import io.actormesh.test.database.PgBouncer;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the documented PgBouncer setup against a real PgBouncer. */
@Tag("full")
class PgBouncerTest {

  private static final int CARTS = 10;

  /**
   * The number of writes per cart. It must be high enough for the driver to switch to a named
   * prepared statement, which happens on the fifth execution on a connection.
   */
  private static final int ROUNDS = 30;

  @TempDir Path folder;

  @Test
  void allEventsAreStoredAndConsumedWithTransactionPooling() throws Exception {
    try (PostgresServer database = PostgresServer.start()) {
      database.execute(DatabasesPage.find("```sql\n(ALTER ROLE [^`]+)```"));
      try (PgBouncer pool = PgBouncer.start(database, folder, 3);
          ConsumerFixture db = new ConsumerFixture(pool.plainUrl())) {
        assertThat(statementTimeout(pool.plainUrl())).isEqualTo("8s");
        RegisteredConsumer consumer =
            db.register("mail", new EventSource("cart", "cart|", 64), true);
        addToAll(pool.url());
        acknowledgeAll(db, consumer);
      }

      assertThat(database.count("event_journal where not deleted")).isEqualTo(CARTS * ROUNDS);
    }
  }

  @Test
  void concurrentClaimersRespectTheLimitsOfLanes() throws Exception {
    try (PostgresServer database = PostgresServer.start();
        PgBouncer pool = PgBouncer.start(database, folder, 3);
        ConsumerFixture db = new ConsumerFixture(pool.plainUrl())) {
      new LaneStoreContract(db) {}.concurrentClaimersNeverExceedALimit();
      new LaneStoreContract(db) {}.limitsAndPausesAreStoredAndListed();
      new LaneStoreContract(db) {}.eventsOfAKeyStayInOrder();
    }
  }

  private static void acknowledgeAll(ConsumerFixture db, RegisteredConsumer consumer) {
    assertThat(db.store().backlog(consumer).events()).isEqualTo(CARTS * ROUNDS);
    for (String key : db.keys(consumer)) {
      List<StoredEvent> events = db.pending(consumer, key);
      db.store().acknowledge(consumer, ConsumerFixture.acknowledgement(events.subList(0, 1)));
      db.store()
          .acknowledge(
              consumer,
              ConsumerFixture.acknowledgement(events.subList(1, ROUNDS)),
              (transaction, keys) -> assertThat(keys).containsExactly(key));
    }
    assertThat(db.keys(consumer)).isEmpty();
  }

  private static String statementTimeout(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url, "shop", "");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("show statement_timeout")) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static void addToAll(String url) throws Exception {
    try (MeshCluster mesh = CartMesh.start(1, Sql.settings(url))) {
      ServiceClient<Cart.Command> carts = mesh.node(0).asService().client(Cart.CONTRACT);
      for (int round = 1; round <= ROUNDS; round++) {
        List<CompletableFuture<Contents>> added = new ArrayList<>();
        for (int cart = 0; cart < CARTS; cart++) {
          String id = "c" + cart;
          added.add(
              carts
                  .<Contents>ask(replyTo -> new AddItem(id, "tea", 1, replyTo))
                  .toCompletableFuture());
        }
        for (CompletableFuture<Contents> reply : added) {
          assertThat(reply.get(25, SECONDS).changes()).isEqualTo(round);
        }
      }
    }
  }
}
