package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** The comparison of snapshots with their events, on a new database for each test. */
@Execution(CONCURRENT)
abstract class VerificationContract {

  static final String VERIFY = "/mesh/v1/entities/ledger/verify";

  abstract String url();

  /** Starts a mesh of which at most two nodes host the ledger. */
  MeshCluster start(int nodes, String replayCheck, Consumer<MeshNodeBuilder> host) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config(
            Sql.settings(url())
                + "actormesh.services.ledger.deadline = 60 s\n"
                + ("actormesh.state.replay-check = " + replayCheck))
        .each(
            (node, index) ->
                (index < 2 ? host : (Consumer<MeshNodeBuilder>) none -> {}).accept(node))
        .start();
  }

  static Consumer<MeshNodeBuilder> host(
      int foldVersion, BiFunction<Balance, Posted, Balance> fold) {
    return node ->
        node.host(Ledger.builder(fold).foldVersion(foldVersion).build(), Placement.keyed("id"));
  }

  static long fill(MeshCluster mesh, String key, int events) {
    return get(Ledger.fill(mesh.client(Ledger.CONTRACT), key, events, 1)).cents();
  }

  static long read(MeshCluster mesh, String key) {
    return get(Ledger.read(mesh.client(Ledger.CONTRACT), key)).cents();
  }

  long snapshots(String key) throws SQLException {
    return Sql.count(url(), "snapshot where persistence_id = 'ledger|" + key + "'");
  }

  static void awaitAdmin(MeshCluster mesh, String path, String... parts) {
    await()
        .atMost(60, SECONDS)
        .untilAsserted(
            () -> assertThat(Diaries.admin(mesh.node(0), "GET", path).body()).contains(parts));
  }

  static String check(MeshCluster mesh) {
    return Diaries.admin(mesh.node(0), "GET", "/mesh/v1/check").body();
  }

  static JsonNode page(MeshNode node, String cursor) throws IOException {
    HttpResponse<String> response =
        Diaries.admin(node, "POST", VERIFY + "?cursor=" + URLEncoder.encode(cursor, UTF_8));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return new ObjectMapper().readTree(response.body());
  }

  /** Returns the keys and outcomes of the remaining pages. */
  static List<String> verifyAll(MeshNode node, String start) throws IOException {
    List<String> results = new ArrayList<>();
    String cursor = start;
    do {
      JsonNode page = page(node, cursor);
      page.path("results")
          .forEach(
              each -> {
                String result = each.path("key").asText() + " " + each.path("outcome").asText();
                results.add(result.endsWith("different") ? result + each.path("detail") : result);
              });
      cursor = page.path("cursor").asText();
    } while (!cursor.isEmpty());
    return results;
  }

  @Test
  void changedFoldNeverServesItsEarlierSnapshot() throws Exception {
    BiFunction<Balance, Posted, Balance> doubling =
        (state, event) -> state.after(new Posted(event.name(), 2 * event.cents()));
    try (MeshCluster mesh = start(1, "sample", host(1, Balance::after))) {
      assertThat(fill(mesh, "ann", 250)).isEqualTo(250);
      awaitAdmin(mesh, "/metrics", "result=\"equal\",service=\"ledger\"} 1");
    }
    // The class path is the same, as if the fold depended on a setting.
    try (MeshCluster mesh = start(1, "sample", host(1, doubling))) {
      assertThat(read(mesh, "ann")).isEqualTo(500);
      assertThat(snapshots("ann")).isZero();
      awaitAdmin(mesh, "/metrics", "result=\"different\",service=\"ledger\"} 1");
      assertThat(check(mesh)).doesNotContain("CHECK-SNAPSHOTS");
    }
  }

  @Test
  void anyNodeDiscardsAWrongSnapshotOfABusyEntity() throws Exception {
    try (MeshCluster mesh = start(3, "off", host(1, Balance::after));
        Connection connection = Sql.connect(url())) {
      assertThat(fill(mesh, "ann", 1200) + fill(mesh, "bob", 250)).isEqualTo(1450);
      await().atMost(60, SECONDS).until(() -> snapshots("ann") + snapshots("bob") == 2);
      get(mesh.entities("ledger").passivate("ann"));
      // Ann gets the snapshot of Bob, which has the current fold version.
      Sql.execute(
          connection,
          "update snapshot set meta_payload = ?, snapshot_payload = (select snapshot_payload from"
              + " snapshot where persistence_id = 'ledger|bob') where persistence_id = 'ledger|ann'",
          (Object) "fold/1/1".getBytes(US_ASCII));
      // These snapshots have no events, and fill more than one page.
      for (int i = 0; i < 600; i++) {
        Sql.execute(
            connection,
            "insert into snapshot select ?, sequence_number, created, snapshot_ser_id,"
                + " snapshot_ser_manifest, snapshot_payload, meta_ser_id, meta_ser_manifest,"
                + " meta_payload from snapshot where persistence_id = 'ledger|bob'",
            "ledger|a" + i);
      }
      assertThat(read(mesh, "ann")).isEqualTo(250);

      CompletableFuture<Boolean> verified = new CompletableFuture<>();
      CompletableFuture<Long> written =
          CompletableFuture.supplyAsync(
              () -> {
                long events = 0;
                for (; !verified.isDone(); events += 50) {
                  var unused = fill(mesh, "ann", 50);
                }
                return events;
              });
      List<String> results;
      try {
        results = verifyAll(mesh.node(2), "");
      } finally {
        verified.complete(true);
      }

      assertThat(results).hasSize(601).contains("ann discarded", "a599 unverifiable");
      long expected = 1200 + get(written);
      assertThat(read(mesh, "ann")).isEqualTo(expected);
      assertThat(get(mesh.entities("ledger").verify("ann"))).isEmpty();
      assertThat(snapshots("bob") + snapshots("a599")).isEqualTo(2);
    }
  }
}
