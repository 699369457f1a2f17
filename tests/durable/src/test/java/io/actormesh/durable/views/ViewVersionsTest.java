package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.Item.Put;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.state.StateInternals;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The creation, replacement and retirement of the versions of a view. */
@Tag("full")
class ViewVersionsTest {

  /** The row of version 2. {@code version} is the version from which it was read. */
  record Summary(
      String key, @Nullable String group, @Nullable String label, int puts, int version) {}

  private static final View<Summary> V2 = summaries(2);
  private static final View<Summary> V2_REPLACING_V1 =
      V2.replacing(
          Item.VIEW, row -> new Summary(row.key(), row.group(), row.label(), row.puts(), 1));

  private static final List<String> KEYS =
      IntStream.range(10, 40).mapToObj(i -> "key-" + i).toList();

  private static View<Summary> summaries(int version) {
    return View.of("items", version, Item.CONTRACT, Summary.class)
        .fold(
            Put.class,
            (row, event) -> {
              int puts = row.map(Summary::puts).orElse(0) + 1;
              return Optional.of(new Summary(event.key(), event.value().group(), null, puts, 2));
            })
        .index("group", "label")
        .index("puts");
  }

  /** The view that a node declares when it starts. */
  private volatile View<?> deployed = Item.VIEW;

  private MeshCluster start(int nodes, String config) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config("actormesh.keyed.partitions = 8\n" + config)
        .each((node, index) -> Item.host(node).view(deployed))
        .start();
  }

  private MeshNode deploy(MeshCluster mesh, View<?> view) {
    deployed = view;
    return mesh.start();
  }

  private static void putAll(ServiceClients clients) {
    KEYS.stream()
        .map(key -> Item.send(clients, key, Item.put("all")))
        .toList()
        .forEach(Stages::get);
  }

  private static void assertAllRows(ViewClient<Summary> view, int puts, int version) {
    for (String key : KEYS) {
      assertThat(Item.current(view, key)).contains(new Summary(key, "all", null, puts, version));
    }
  }

  private static void awaitStatus(ViewClient<?> view, ViewStatus status) {
    await().atMost(60, SECONDS).until(() -> get(view.status()), status::equals);
  }

  @Test
  void oldVersionServesAndStaysCurrentUntilTheNewOneIsBuilt() throws SQLException {
    replaceAndRetireVersion("");
  }

  @Test
  void versionIsReplacedAndRetiredOnPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      replaceAndRetireVersion(database.settings());
    }
  }

  private void replaceAndRetireVersion(String config) throws SQLException {
    try (MeshCluster mesh = start(2, config)) {
      awaitStatus(mesh.view(Item.VIEW), ViewStatus.READY);
      putAll(mesh);

      MeshNode updated = deploy(mesh, V2_REPLACING_V1);
      mesh.drain(mesh.node(0));
      putAll(updated.asService());
      ViewClient<Summary> view = updated.asService().view(V2_REPLACING_V1);
      assertAllRows(view, 2, 1);
      assertThat(KEYS)
          .map(
              key ->
                  Item.current(mesh.node(1).asService().view(Item.VIEW), key).orElseThrow().puts())
          .containsOnly(2);
      assertThat(get(view.status())).isEqualTo(ViewStatus.BUILDING);
      MeshFailure withoutFallback = Stages.failure(updated.asService().view(V2).get("key-10"));
      assertThat(withoutFallback.code()).isEqualTo(FailureCode.VIEW_UNAVAILABLE);
      assertThat(withoutFallback).hasMessageContaining("version 2 is being built");
      assertThat(Stages.failure(view.where("puts", 2).page(5)))
          .hasMessageContaining("Version 1 lacks a field or an index");
      ViewPage<Summary> first = get(view.where("group", "all").orderBy("label").page(10));

      MeshNode second = deploy(mesh, V2_REPLACING_V1);
      mesh.drain(mesh.node(1));
      putAll(updated.asService());
      awaitStatus(view, ViewStatus.READY);
      assertAllRows(view, 3, 2);
      assertThat(
              get(view.where("group", "all").orderBy("label").page(50, first.next().orElseThrow()))
                  .rows())
          .map(Summary::key)
          .isEqualTo(KEYS.subList(10, 30));

      MeshNode last = deploy(mesh, V2);
      assertThat(ViewAdmin.retire(last, Item.VIEW)).isEqualTo(409);
      mesh.drain(updated);
      mesh.drain(second);
      await().atMost(30, SECONDS).until(() -> ViewAdmin.retire(last, Item.VIEW) == 200);
      putAll(last.asService());
      assertAllRows(last.asService().view(V2), 4, 2);
      assertThat(ViewAdmin.select(mesh, "SELECT consumer FROM actormesh_view"))
          .containsExactly("view:items:2");
      assertThatThrownBy(() -> ViewAdmin.select(mesh, "SELECT 1 FROM actormesh_view_items_v1"))
          .matches(failure -> StateInternals.isMissingTable((SQLException) failure));
    }
  }

  @Test
  void changedDefinitionWithoutNewVersionFailsStartup() {
    try (MeshCluster mesh = start(1, "")) {
      assertThat(get(mesh.view(Item.VIEW).status())).isEqualTo(ViewStatus.READY);

      assertThatThrownBy(() -> deploy(mesh, summaries(1)))
          .hasMessageContainingAll("view items version 1", "Increase the version", "version:int");
    }
  }

  @Test
  void buildIsRefusedIfEventsHaveBeenDeleted() throws SQLException {
    try (CapturedLogs log = CapturedLogs.root().start();
        MeshCluster mesh = start(1, "")) {
      for (int i = 0; i < 8; i++) {
        Item.persist(mesh, Item.TRIMMED, Item.put("all"));
      }
      await()
          .atMost(60, SECONDS)
          .until(
              () ->
                  ViewAdmin.select(
                          mesh,
                          "SELECT 1 FROM event_journal WHERE persistence_id = 'item|trimmed'"
                              + " AND sequence_number = 1 AND NOT deleted")
                      .isEmpty());

      MeshNode updated = deploy(mesh, V2_REPLACING_V1);
      mesh.drain(mesh.node(0));

      ViewClient<Summary> view = updated.asService().view(V2_REPLACING_V1);
      awaitStatus(view, ViewStatus.REFUSED);
      log.awaitMessage("view items version 2 cannot be built");
      assertThat(ViewAdmin.get(updated, "/mesh/v1/check")).contains("cannot be built");
      assertThat(Stages.failure(updated.asService().view(V2).get(Item.TRIMMED)))
          .hasMessageContaining("deleted their first events (number of keys: 1)");
      assertThat(Item.current(view, Item.TRIMMED))
          .contains(new Summary(Item.TRIMMED, "all", null, 8, 1));
      assertThat(ViewAdmin.select(mesh, "SELECT 1 FROM actormesh_view_items_v2")).isEmpty();
    }
  }

  @Test
  void missingTableIsReportedWithItsScript() throws SQLException {
    String url = "jdbc:h2:mem:view-script;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    Sql.execute(url, StateInternals.script("h2"));
    Sql.execute(url, StateInternals.script("h2", "consumers"));
    Sql.execute(url, StateInternals.script("h2", "views", Item.class.getName()));
    String config = "actormesh.state { url = \"" + url + "\", user = shop, create-tables = off }";
    try (MeshCluster mesh = start(1, config)) {
      putAll(mesh);
      assertThat(Item.current(mesh.view(Item.VIEW), "key-10")).isPresent();

      assertThatThrownBy(() -> deploy(mesh, V2_REPLACING_V1))
          .hasMessageContaining("CREATE TABLE IF NOT EXISTS \"actormesh_view_items_v2\"");
    }
  }
}
