package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that an entity saves no snapshot that would differ from a replay of its events. */
@Tag("extended")
class LossySnapshotTest {

  record Buy(String id, int times, ActorRef<Total> replyTo) {}

  record Total(long cents, Set<String> buyers) {}

  static final class First {
    record Bought(long cents) {}
  }

  static final class Second {
    record Bought(long cents, long discount) {}
  }

  static final class Third {
    @JsonIgnoreProperties("discount")
    record Bought(long cents) {}
  }

  private static final ServiceContract<Buy> SHOP = ServiceContract.of("shop", Buy.class);

  @RegisterExtension
  final CapturedLogs logs = CapturedLogs.of("io.actormesh.state.journal.SnapshotObstacles");

  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  private <E> long buy(Class<E> type, E event, ToLongFunction<E> price, int times) {
    DurableEntity<Buy, E, Total> shop =
        DurableEntity.builder(SHOP, type, Total.class)
            .emptyState(
                id ->
                    new Total(
                        0,
                        id.equals("sorted")
                            ? new TreeSet<>(String.CASE_INSENSITIVE_ORDER)
                            : Set.of()))
            .fold(
                (total, bought) ->
                    new Total(total.cents() + price.applyAsLong(bought), total.buyers()))
            .on(
                Buy.class,
                Buy::replyTo,
                (total, buy) -> persistAll(Collections.nCopies(buy.times(), event), next -> next))
            .build();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(url) + "actormesh.services.shop.deadline = 30 s")
            .each((node, index) -> node.host(shop, Placement.keyed("id")))
            .start()) {
      get(mesh.client(SHOP).<Total>ask(to -> new Buy("sorted", times, to)));
      return get(mesh.client(SHOP).<Total>ask(to -> new Buy("ann", times, to))).cents();
    }
  }

  @Test
  void neitherAnIgnoredFieldNorAComparatorIsLostInASnapshot() throws Exception {
    ToLongFunction<Second.Bought> discounted = bought -> bought.cents() - bought.discount();
    assertThat(buy(First.Bought.class, new First.Bought(70), First.Bought::cents, 1)).isEqualTo(70);
    assertThat(buy(Second.Bought.class, new Second.Bought(30, 0), discounted, 1)).isEqualTo(100);

    assertThat(buy(First.Bought.class, new First.Bought(0), First.Bought::cents, 250))
        .isEqualTo(100);
    assertThat(Sql.count(url, "snapshot where persistence_id like 'shop|%'")).isZero();

    assertThat(buy(Second.Bought.class, new Second.Bought(0, 0), discounted, 1)).isEqualTo(100);
    assertThat(Sql.count(url, "snapshot where persistence_id = 'shop|ann'")).isOne();
    assertThat(Sql.count(url, "snapshot where persistence_id = 'shop|sorted'")).isZero();
    assertThat(logs.messages())
        .anyMatch(line -> line.contains("discount") && line.contains("@JsonIgnoreProperties"))
        .anyMatch(
            line -> line.contains("Total.buyers is a set instead of a set with a comparator"));

    Sql.execute(url, "delete from snapshot");
    assertThat(buy(Third.Bought.class, new Third.Bought(0), Third.Bought::cents, 1)).isEqualTo(100);
    assertThat(Sql.count(url, "snapshot where persistence_id = 'shop|ann'")).isOne();
  }
}
