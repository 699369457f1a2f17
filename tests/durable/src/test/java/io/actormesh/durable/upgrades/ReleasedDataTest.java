package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Counter;
import io.actormesh.fixtures.Lease;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests backward compatibility with the events, snapshot, durable state and reminder that were
 * stored by commit 74b6f80b.
 */
class ReleasedDataTest {

  private static final String CART = "Zoë 7%";

  @Test
  void h2() throws Exception {
    check(
        "jdbc:h2:mem:released;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
        "format-1-h2.sql");
  }

  @Test
  @Tag("extended")
  void postgresql() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      check(database.url(), "format-1-postgresql.sql");
    }
  }

  private static void check(String url, String dump) throws Exception {
    try (InputStream script = requireNonNull(Cart.class.getResourceAsStream(dump))) {
      Sql.execute(url, new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    // Delete the first 20 events, so that the cart recovers correctly only if its snapshot and the
    // two later events are read.
    Sql.execute(url, "delete from event_journal where sequence_number <= 20");
    Sql.execute(url, "update actormesh_reminder set due = 1, next_try = 1");

    List<String> consumed = new CopyOnWriteArrayList<>();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s")
            .each((node, index) -> host(node, consumed))
            .start()) {
      assertThat(
              get(
                  mesh.client(Cart.CONTRACT)
                      .<Cart.Contents>ask(replyTo -> new Cart.AddItem(CART, "tea", 1, replyTo))))
          .isEqualTo(new Cart.Contents(Map.of("tea", 23), 23));
      assertThat(
              get(
                  mesh.client(Counter.CONTRACT)
                      .<Counter.Count>ask(replyTo -> new Counter.Increment("visits", replyTo))))
          .isEqualTo(new Counter.Count(3));
      await()
          .atMost(30, SECONDS)
          .until(
              () ->
                  get(mesh.client(Lease.CONTRACT)
                          .<Lease.Log>ask(replyTo -> new Lease.Show("book", replyTo)))
                      .came()
                      .contains("return"));
      // The consumer receives the two stored events that remain, and the new one.
      await().atMost(30, SECONDS).until(() -> consumed.size() >= 3);
      assertThat(consumed).containsExactly(CART + " 21", CART + " 22", CART + " 23");
    }
  }

  private static void host(MeshNodeBuilder node, List<String> consumed) {
    node.host(
            Cart.CONTRACT,
            Placement.keyed("cartId").storing(Cart.Event.class, Cart.Contents.class),
            Cart::create)
        .consume(
            EventConsumer.fromBeginning("audit", Cart.CONTRACT, Cart.Event.class),
            (event, clients) ->
                CompletableFuture.completedFuture(
                    consumed.add(event.key() + " " + event.sequenceNumber())))
        .host(Counter.CONTRACT, Placement.keyed("name").storing(Counter.Count.class), Counter::new)
        .hostWith(
            Lease.CONTRACT,
            Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
            (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)));
  }
}
