package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.upgrades.Tally.Add;
import io.actormesh.durable.upgrades.Tally.Row;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the event and state records of an entity with sealed interfaces, and the reverse. */
@Tag("full")
@SuppressWarnings("SameNameButDifferent") // The releases use the same type names.
class SealedTypesTest {
  private static final ServiceContract<Add> CONTRACT = Tally.contract("counter");

  interface Records {
    record Item(int amount) {}

    record Total(int count) {}

    Tally<Item, Total> TALLY =
        new Tally<>(CONTRACT, Item.class, new Item(1), Total.class, Total::new, Total::count);
  }

  interface Sealed {
    sealed interface Event {}

    record Item(int amount) implements Event {}

    record Cleared() implements Event {}

    sealed interface State {}

    record Total(int count) implements State {}

    record Closed() implements State {}

    Tally<Event, State> TALLY =
        new Tally<>(
            CONTRACT,
            Event.class,
            new Item(1),
            State.class,
            Total::new,
            state -> ((Total) state).count());

    Tally<Item, Total> NARROWED =
        new Tally<>(CONTRACT, Item.class, new Item(1), Total.class, Total::new, Total::count);
  }

  private final String url = Tally.newH2();
  private int deployments;

  @Test
  void recordsBecomeSealedInterfacesAndAreRolledBack() {
    deploy(Records.TALLY);
    deploy(Sealed.TALLY, Sealed.Item.class, Sealed.Total.class);
    deploy(Records.TALLY);
  }

  @Test
  void sealedInterfacesBecomeRecordsAndAreRolledBack() {
    deploy(Sealed.TALLY);
    deploy(Sealed.NARROWED, Sealed.Event.class, Sealed.State.class);
    deploy(Sealed.TALLY);
  }

  /** Reads the data of all earlier releases, and adds an event and a snapshot to it. */
  private void deploy(Tally<?, ?> tally, Class<?>... alsoStored) {
    int count = ++deployments;
    Set<String> received = ConcurrentHashMap.newKeySet();
    View<Row> view = tally.view(1);
    try (MeshCluster mesh =
        Tally.start(
            url,
            "",
            node -> {
              node.host(tally.entity().build(), Placement.keyed("id").storing(alsoStored))
                  .view(view);
              tally.consume(node, "reader" + count, received);
            })) {
      assertThat(tally.add(mesh, "ann", 1)).isEqualTo(count);
      assertThat(tally.add(mesh, "bob", 250)).isEqualTo(250 * count);
      await().atMost(Duration.ofSeconds(30)).until(() -> hasSnapshot(250 * count));

      mesh.awaitConsumers("reader" + count, "view:counts:1");
      assertThat(received).hasSize(251 * count);
      assertThat(get(mesh.view(view).get("ann"))).contains(new Row(count));
    }
  }

  private boolean hasSnapshot(int number) throws SQLException {
    return Sql.count(
            url, "snapshot where persistence_id = 'counter|bob' and sequence_number = " + number)
        == 1;
  }
}
