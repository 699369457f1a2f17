package io.actormesh.durable.types;

import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.types.GeneratedEvolutionTest.Side;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Hosts each generated type as the event and the state of a {@link DurableEntity}. The state is the
 * last event.
 */
final class EvolvingEntities {

  /** The numbers of events with which an entity recovers from its events, and from a snapshot. */
  private static final List<Integer> HISTORIES = List.of(1, 250);

  /** Stores copies of a sample value, and replies with the text of the changed field. */
  record Put(String id, int value, int copies, ActorRef<String> replyTo) {}

  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  MeshCluster start(List<Side> release) {
    return MeshCluster.builder()
        .nodes(1)
        .config(
            Sql.settings(url)
                + "actormesh { keyed.partitions = 1, services.default.deadline = 30 s }")
        .each(
            (node, index) -> {
              for (int i = 0; i < release.size(); i++) {
                Release types = release.get(i).release();
                node.host(entity(i, types.root(), types.samples()), Placement.keyed("id"));
              }
            })
        .start();
  }

  private static ServiceContract<Put> contract(int index) {
    return ServiceContract.of("change" + index, Put.class);
  }

  private static <T> DurableEntity<Put, T, T> entity(
      int index, Class<T> root, Release.Samples samples) {
    return DurableEntity.builder(contract(index), root, root)
        .emptyState(id -> root.cast(samples.create(0, 0)))
        .fold((state, event) -> event)
        .on(
            Put.class,
            Put::replyTo,
            (state, put) ->
                persistAll(
                    Collections.nCopies(put.copies(), root.cast(samples.create(put.value(), 1))),
                    next -> samples.describe(next).get(0)))
        .build();
  }

  /** Stores each value of each type under keys that start with {@code name}. */
  void write(MeshCluster mesh, String name, List<Side> release) {
    int values = 0;
    for (int i = 0; i < release.size(); i++) {
      for (int value = 0; value < release.get(i).version().values().size(); value++, values++) {
        for (int copies : HISTORIES) {
          var unused = put(mesh, i, key(name, value, copies), value, copies);
        }
      }
    }
    long expected = values;
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(Sql.count(url, "snapshot where persistence_id like '%|" + name + "%'"))
                    .isEqualTo(expected));
  }

  /** Asserts that the running release reads what the manual promises for another one's values. */
  void assertReads(MeshCluster mesh, String name, List<TypeChange> changes, List<Side> writer) {
    for (int i = 0; i < writer.size(); i++) {
      int index = i;
      List<TypeChange.Value> values = writer.get(i).version().values();
      for (int value = 0; value < values.size(); value++) {
        String expected = changes.get(i).whenStored(values.get(value));
        for (int copies : HISTORIES) {
          String key = key(name, value, copies);
          String description = writer.get(i).version() + " in " + key;
          if (expected.equals(TypeChange.FAILS)) {
            assertThatThrownBy(() -> put(mesh, index, key, 0, 0), "%s", description)
                .hasMessageContaining("MESH-STATE");
          } else {
            assertThat(put(mesh, index, key, 0, 0)).as("%s", description).isEqualTo(expected);
          }
        }
      }
    }
  }

  private static String key(String name, int value, int copies) {
    return name + "-" + value + "-" + copies;
  }

  private static String put(MeshCluster mesh, int index, String key, int value, int copies) {
    return get(
        mesh.client(contract(index)).<String>ask(replyTo -> new Put(key, value, copies, replyTo)));
  }
}
