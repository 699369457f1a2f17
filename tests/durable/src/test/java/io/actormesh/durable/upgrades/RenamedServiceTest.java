package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.upgrades.Tally.Add;
import io.actormesh.durable.upgrades.Tally.Row;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.durable.StateHealth;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.view.View;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Renames the service basket to cart, with and without the steps of the manual. */
@Tag("full")
@SuppressWarnings("SameNameButDifferent") // The releases use the same type names.
class RenamedServiceTest {
  private static final ServiceContract<Add> BASKET = Tally.contract("basket");
  private static final ServiceContract<Add> CART = Tally.contract("cart");
  private static final String WARN = "actormesh.state.prefix-check = warn";

  interface Plain {
    record Item(int amount) {}

    record Total(int count) {}

    static Tally<Item, Total> named(ServiceContract<Add> contract) {
      return new Tally<>(contract, Item.class, new Item(1), Total.class, Total::new, Total::count);
    }
  }

  /** The types of the release that prepares the rename, and of the one that performs it. */
  interface Annotated {
    @FormerName({"basket/Item", "cart/Item"})
    record Item(int amount) {}

    @FormerName({"basket/Total", "cart/Total"})
    record Total(int count) {}

    static Tally<Item, Total> named(ServiceContract<Add> contract) {
      return new Tally<>(contract, Item.class, new Item(1), Total.class, Total::new, Total::count);
    }
  }

  sealed interface Filled {}

  record Added(int amount) implements Filled {}

  sealed interface Changed {}

  record Inserted(int amount) implements Changed {}

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(StateHealth.class);

  private String url = Tally.newH2();

  private static Consumer<MeshNodeBuilder> host(Tally<?, ?> tally) {
    return node -> node.host(tally.entity().build(), Placement.keyed("id"));
  }

  private static Consumer<MeshNodeBuilder> host(Tally<?, ?> tally, String prefix) {
    return node ->
        node.host(tally.entity().persistenceIdPrefix(prefix).build(), Placement.keyed("id"));
  }

  /** Starts a release, stores one event, and returns the number of the entity's events. */
  private int add(ServiceContract<Add> service, Consumer<MeshNodeBuilder> release) {
    return add(service, "", release);
  }

  private int add(
      ServiceContract<Add> service, String settings, Consumer<MeshNodeBuilder> release) {
    try (MeshCluster mesh = Tally.start(url, settings, release)) {
      return Tally.add(mesh.client(service), "ann", 1);
    }
  }

  private void assertRejected(Consumer<MeshNodeBuilder> release, String prefix) {
    assertThatThrownBy(() -> Tally.start(url, "", release).close())
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll(
            "persistenceIdPrefix(\"" + prefix + "\")",
            "prefix-check = warn",
            "#renaming-a-service");
  }

  private List<String> warnings() {
    return log.messages().stream().filter(message -> message.contains("prefix")).toList();
  }

  @Test
  void procedureKeepsAllDataAndCanBeRolledBackOnH2() throws SQLException {
    renameAndRollBack();
  }

  @Test
  void procedureKeepsAllDataAndCanBeRolledBackOnPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      url = database.url();
      renameAndRollBack();
    }
  }

  private void renameAndRollBack() throws SQLException {
    Tally<?, ?> basket = Annotated.named(BASKET);
    Tally<?, ?> cart = Annotated.named(CART);
    Queue<String> received = new ConcurrentLinkedQueue<>();
    deploy(basket, host(basket).andThen(RenamedServiceTest::remindCarl), 1, received);

    assertRejected(host(cart), "basket|");
    String update = "UPDATE actormesh_reminder SET service = 'cart' WHERE service = 'basket';";
    log.awaitMessage("The reminders of basket", update);
    Sql.execute(url, update);

    String consumers = "UPDATE actormesh_consumer SET service = 'cart' WHERE service = 'basket';";
    assertThatThrownBy(() -> deploy(cart, host(cart, "basket|"), 2, received))
        .hasMessageContaining(consumers);
    Sql.execute(url, consumers);
    Sql.execute(url, "UPDATE actormesh_reminder SET due = 1, next_try = 1 WHERE name = 'later'");

    deploy(cart, host(cart, "basket|"), 2, received);
    Sql.execute(url, "UPDATE actormesh_consumer SET service = 'basket' WHERE service = 'cart'");
    deploy(basket, host(basket), 3, received);

    assertThat(received).contains("ann1", "ann2", "ann3", "bob750", "carl1");
    assertThat(warnings()).isEmpty();
  }

  private static void remindCarl(MeshNodeBuilder node) {
    node.consume(
        EventConsumer.fromBeginning("remind", BASKET, Annotated.Item.class),
        (event, clients) ->
            event.key().equals("ann")
                ? clients
                    .reminders(BASKET)
                    .<Integer>at(
                        "later",
                        clients.clock().instant().plus(Duration.ofDays(1)),
                        replyTo -> new Add("carl", 1, replyTo))
                : CompletableFuture.completedFuture(false));
  }

  /** Checks events, snapshots, idempotency keys, reminders and a view in the nth deployment. */
  private void deploy(
      Tally<?, ?> tally, Consumer<MeshNodeBuilder> release, int n, Queue<String> received) {
    View<Row> view = tally.view(n == 2 ? 2 : 1);
    try (MeshCluster mesh =
        Tally.start(
            url, "", release.andThen(node -> tally.consume(node.view(view), "audit", received)))) {
      assertThat(tally.add(mesh, "ann", 1)).isEqualTo(n);
      assertThat(tally.add(mesh, "bob", 250)).isEqualTo(250 * n);
      assertThat(Tally.add(mesh.client(tally.contract()).withIdempotencyKey("once"), "dora", 1))
          .isOne();
      String snapshot =
          "snapshot where persistence_id = 'basket|bob' and sequence_number = " + 250 * n;
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  Sql.count(url, snapshot) == 1
                      && received.contains("bob" + 250 * n)
                      && received.contains("ann" + n)
                      && (n == 1
                          ? Sql.count(url, "actormesh_reminder where name = 'later'") == 1
                          : received.contains("carl1")));
      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(get(mesh.view(view).get("ann"))).contains(new Row(n)));
    }
  }

  @Test
  void prefixWithoutItsSeparatorIsRejected() {
    assertThat(add(BASKET, host(Annotated.named(BASKET)))).isOne();

    assertRejected(host(Annotated.named(CART), "basket"), "basket|");
  }

  @Test
  void renamedEventDoesNotHideARenameWithOrWithoutARecordedSchema() throws SQLException {
    assertThat(add(BASKET, host(storing(BASKET, Filled.class, new Added(1))))).isOne();
    Consumer<MeshNodeBuilder> renamed = host(storing(CART, Changed.class, new Inserted(1)));

    assertRejected(renamed, "basket|");
    Sql.execute(url, "DELETE FROM actormesh_reminder WHERE service = '$schema'");
    assertRejected(renamed, "basket|");
  }

  private static <E> Tally<E, ?> storing(ServiceContract<Add> contract, Class<E> type, E event) {
    return new Tally<>(
        contract, type, event, Plain.Total.class, Plain.Total::new, Plain.Total::count);
  }

  @Test
  void deletedKeyDoesNotHideARename() throws SQLException {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();
    Sql.execute(
        url,
        "INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload) VALUES ('basket|aaa', 2, 'w', 1, '', 7355026, '1/$deleted', X'')");

    assertRejected(host(Plain.named(CART)), "basket|");
  }

  @Test
  void newServiceWithTheTypesOfARemovedOneNeedsTheSettingOnlyOnce() {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();

    assertRejected(host(Plain.named(CART)), "basket|");
    Tally.start(url, WARN, host(Plain.named(CART))).close();
    assertThat(add(CART, host(Plain.named(CART)))).isOne();

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("@FormerName(\"basket/", "persistenceIdPrefix(\"basket|\")");
  }

  @Test
  void renameThatKeepsThePrefixNeedsTheAnnotation() {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();

    assertThatThrownBy(() -> add(CART, host(Plain.named(CART), "basket|")))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("@FormerName(\"basket/item\")");

    assertThat(add(CART, host(Annotated.named(CART), "basket|"))).isEqualTo(2);
  }

  @Test
  void serviceOfOtherNodesIsNoFormerName() {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();

    assertThat(
            add(
                CART,
                "actormesh.node.services = [cart]",
                host(Plain.named(BASKET)).andThen(host(Plain.named(CART)))))
        .isOne();
  }

  @Test
  void removedPrefixIsRejectedAndCanBeAbandoned() {
    Tally<?, ?> cart = Plain.named(CART);
    assertThat(add(CART, host(cart, "Cart-"))).isOne();

    assertRejected(host(cart), "Cart-");
    assertThat(add(CART, WARN, host(cart))).isOne();
    assertThat(add(CART, host(cart))).isEqualTo(2);

    assertThat(warnings()).singleElement().asString().contains("'Cart-'");
  }

  @Test
  void newServiceStartsBesideOneThatHasTakenOverItsTypes() {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();
    ServiceContract<Add> wishes = Tally.contract("wishes");

    assertThat(
            add(
                wishes,
                host(Annotated.named(CART), "basket|").andThen(host(Annotated.named(wishes)))))
        .isOne();

    assertThat(warnings()).isEmpty();
  }

  @Test
  void newServiceWithAnnotatedTypesStartsIfTheCheckOnlyWarns() {
    assertThat(add(BASKET, host(Plain.named(BASKET)))).isOne();
    ServiceContract<Add> wishes = Tally.contract("wishes");

    assertThat(add(wishes, WARN, host(Annotated.named(wishes)))).isOne();

    assertThat(warnings()).singleElement().asString().contains("persistenceIdPrefix");
  }

  @Test
  void behaviorWhoseIdContainsTheServiceIsRejected() {
    assertThat(add(BASKET, behavior(BASKET, "Basket"))).isOne();

    assertRejected(behavior(CART, "Cart"), "Basket|");

    assertThat(add(CART, behavior(CART, "Basket"))).isEqualTo(2);
  }

  private static Consumer<MeshNodeBuilder> behavior(ServiceContract<Add> service, String type) {
    return node ->
        node.host(
            ServiceContract.of(service.name(), Add.class),
            Placement.keyed("id").storing(Annotated.Total.class),
            id -> new Counter(PersistenceId.of(type, id)));
  }

  private static final class Counter extends DurableStateBehavior<Add, Annotated.Total> {
    Counter(PersistenceId id) {
      super(id);
    }

    @Override
    public Annotated.Total emptyState() {
      return new Annotated.Total(0);
    }

    @Override
    public CommandHandler<Add, Annotated.Total> commandHandler() {
      return (total, add) ->
          Effect()
              .persist(new Annotated.Total(total.count() + add.events()))
              .thenReply(add.replyTo(), Annotated.Total::count);
    }
  }
}
