package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.Cart.Drop;
import io.actormesh.fixtures.Cart.Show;
import io.actormesh.fixtures.CartMesh;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests many concurrent writers on a database that is slowed down by a table lock. */
@Tag("extended")
class ManyWritersTest {

  private static final int CARTS = 2_000;
  private static final int CONCURRENCY = 100;

  /**
   * The limits on in-flight calls do not throttle one-way messages, because a one-way call
   * completes as soon as the actor receives the message.
   */
  @Test
  void oneWayMessagesToThousandsOfKeysAreAllStoredWhenTheDatabaseIsSlow() throws Exception {
    // A statement that waits for 5 s counts as an outage, so the lock must not wait for a slow
    // sender.
    sendWhileJournalIsLocked(Duration.ofSeconds(1));
  }

  @Test
  @Tag("soak") // Only an idle machine sends all messages before the first statement times out.
  void allWritesCanWaitForTheDatabaseAtOnce() throws Exception {
    sendWhileJournalIsLocked(Duration.ofMinutes(1));
  }

  private static void sendWhileJournalIsLocked(Duration maxLockTime) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        MeshCluster mesh = CartMesh.start(1, database.settings())) {
      ServiceClient<Cart.Command> carts = mesh.node(0).asService().client(Cart.CONTRACT);
      callAllCarts(id -> carts.<Contents>ask(replyTo -> new Show(id, replyTo)));

      try (Connection other = DriverManager.getConnection(database.url(), "shop", "");
          Statement lock = other.createStatement()) {
        other.setAutoCommit(false);
        lock.execute(
            "lock table event_journal in exclusive mode; set idle_in_transaction_session_timeout = "
                + maxLockTime.toMillis());
        callAllCarts(id -> carts.tell(new Drop(id, "tea")));
      }

      callAllCarts(id -> carts.<Contents>ask(replyTo -> new Show(id, replyTo)));
      assertThat(database.count("event_journal where persistence_id like 'cart|%'"))
          .isEqualTo(CARTS);
    }
  }

  private static void callAllCarts(Function<String, CompletionStage<?>> call) throws Exception {
    for (int first = 0; first < CARTS; first += CONCURRENCY) {
      List<String> ids =
          IntStream.range(first, first + CONCURRENCY).mapToObj(i -> "c" + i).toList();
      CompletableFuture.allOf(
              ids.stream()
                  .map(id -> call.apply(id).toCompletableFuture())
                  .toArray(CompletableFuture[]::new))
          .get(30, SECONDS);
    }
  }
}
