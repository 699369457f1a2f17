package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.Item.Put;
import io.actormesh.fixtures.Item.Removed;
import io.actormesh.fixtures.Item.Row;
import io.actormesh.fixtures.ListedRow;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.test.Stages;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The maintenance of a view's rows, which is the same on all databases. */
abstract class ViewContract extends ViewListContract {

  /** Declares a mesh of three nodes, of which the last only queries the views. */
  static void declare(MeshNodeBuilder node, int index) {
    (index < 2 ? Item.host(node) : node).view(Item.VIEW).view(TypedRow.VIEW).view(ListedRow.VIEW);
  }

  @BeforeEach
  void awaitViews() {
    await().atMost(30, SECONDS).until(() -> get(items().status()) == ViewStatus.READY);
    await()
        .atMost(30, SECONDS)
        .until(() -> get(mesh().view(TypedRow.VIEW).status()) == ViewStatus.READY);
  }

  private List<String> storedPosition(String key) throws SQLException {
    return select(
        "SELECT mesh_sequence_number FROM actormesh_view_items_v1 WHERE mesh_key = '" + key + "'");
  }

  @Test
  void nodeWithoutTheSourceReadsItsOwnWrites() {
    ViewClient<Row> remote = mesh().node(2).asService().view(Item.VIEW);
    for (int i = 1; i <= 20; i++) {
      Item.persist(mesh().node(2).asService(), "own", Item.put("own"));
      assertThat(
              get(remote.awaiting("own", Duration.ofSeconds(30)).where("group", "own").page(5))
                  .rows())
          .containsExactly(new Row("own", "own", null, null, i));
    }
    assertThat(Item.current(remote, "never-written")).isEmpty();
  }

  @Test
  void concurrentWritesAreEachAppliedOnce() {
    Put put = Item.put("many");
    IntStream.range(0, 200)
        .mapToObj(i -> Item.send(mesh(), "many-" + i % 50, put, put))
        .toList()
        .forEach(Stages::get);

    for (int i = 0; i < 50; i++) {
      assertThat(Item.current(items(), "many-" + i).map(Row::puts)).contains(8);
    }
  }

  @Test
  void deletedRowKeepsItsSequenceNumberAndCanReturn() throws SQLException {
    put("gone", Item.put("gone"));
    Item.persist(mesh(), "gone", new Removed());

    assertThat(Item.current(items(), "gone")).isEmpty();
    assertThat(get(items().where("group", "gone").page(5)).rows()).isEmpty();
    assertThat(get(items().where("group", null).page(500)).rows())
        .map(Row::key)
        .doesNotContain("gone");
    assertThat(storedPosition("gone")).containsExactly("2");
    assertThat(put("gone", Item.put("back")).puts()).isEqualTo(1);
  }

  @Test
  void erasingKeyRemovesItsRow() throws SQLException {
    put("erased", Item.put("erased"));
    put("erased", Item.put("erased"));

    get(mesh().entities("item").erase("erased"));

    assertThat(storedPosition("erased")).isEmpty();
    assertThat(get(items().get("erased"))).isEmpty();
    assertThat(put("erased", Item.put("again")))
        .isEqualTo(new Row("erased", "again", null, null, 1));
  }

  @Test
  void valueThatCannotBeStoredParksOnlyItsKey() {
    Map<String, String> labels = Map.of("huge", "é".repeat(140_000));
    labels.forEach((key, label) -> Item.persist(mesh(), key, new Put("bad", label, 1L)));
    Row longest = put("x".repeat(190), new Put("bad", incompressible(1400), 1L));

    assertThat(allPages(items().where("group", "bad"), 5)).containsExactly(longest);
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () -> assertThat(ViewAdmin.parked(mesh(), Item.VIEW)).contains("at most 262144"));
    MeshFailure behind =
        Stages.failure(items().awaiting("huge", Duration.ofMillis(50)).get("huge"));
    assertThat(behind.code()).isEqualTo(FailureCode.VIEW_BEHIND);
    assertThat(behind).hasMessageContainingAll("events 1 to 1", "'huge'", "50 ms", "fails");

    labels.keySet().forEach(key -> get(mesh().entities("item").erase(key)));
    assertThat(Item.current(items(), "huge")).isEqualTo(Optional.empty());
    assertThat(put("huge", Item.put("repaired")).puts()).isEqualTo(1);
  }

  private static String incompressible(int length) {
    StringBuilder text = new StringBuilder();
    new SplittableRandom(1).ints(length, '!', '~').forEach(text::appendCodePoint);
    return text.toString();
  }
}
