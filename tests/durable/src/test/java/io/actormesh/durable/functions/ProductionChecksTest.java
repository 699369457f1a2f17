package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.functions.Bags.Bag;
import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checks that a node makes with the settings of production. */
class ProductionChecksTest {

  private static final String URL =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  private static final ServiceContract<Bags.Command> BAG = Bags.contract("bag");
  private static final AtomicLong FACTOR = new AtomicLong();

  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                Sql.settings(URL)
                    + """
                    actormesh.state.replay-check = sample
                    actormesh.services { bag.deadline = 60 s, ledger.deadline = 60 s }
                    """)
            .each(
                (node, index) ->
                    node.host(Bags.builder(BAG).build(), Placement.keyed("id"))
                        .host(
                            Ledger.builder(ProductionChecksTest::fold).build(),
                            Placement.keyed("id")))
            .start();
  }

  private static Balance fold(Balance state, Posted event) {
    return state.after(new Posted(event.name(), FACTOR.get() * event.cents()));
  }

  @AfterAll
  static void stop() throws SQLException {
    if (mesh != null) {
      mesh.close();
      Sql.execute(URL, "shutdown");
    }
  }

  @BeforeEach
  void resetFold() {
    FACTOR.set(1);
  }

  private String mark() throws SQLException {
    try (Connection connection = Sql.connect(URL)) {
      String select =
          "select meta_payload from snapshot where persistence_id = 'ledger|" + id + "'";
      return String.join(
          "", Sql.query(connection, select, row -> new String(row.getBytes(1), US_ASCII)));
    }
  }

  /** Stores 250 events and a snapshot, as if other code had written them. */
  private void storeWithMark(String mark) throws SQLException {
    get(Ledger.fill(mesh.client(Ledger.CONTRACT), id, 250, 1));
    await().atMost(60, SECONDS).until(() -> mark().startsWith("fold/2/1/"));
    get(mesh.entities("ledger").passivate(id));
    try (Connection connection = Sql.connect(URL)) {
      Sql.execute(
          connection,
          "update snapshot set meta_payload = ? where persistence_id = ?",
          mark.getBytes(US_ASCII),
          "ledger|" + id);
    }
  }

  private long read() {
    return get(Ledger.read(mesh.client(Ledger.CONTRACT), id)).cents();
  }

  @Test
  void firstRecoveryWithAChangedFoldDiscardsTheSnapshot() throws SQLException {
    storeWithMark("fold/2/1/earlier");
    FACTOR.set(2);

    assertThat(read()).isEqualTo(500);
    assertThat(mark()).isEmpty();
  }

  @Test
  void rightSnapshotOfAnEarlierReleaseIsMarkedAsVerified() throws SQLException {
    storeWithMark("fold/1/1");

    assertThat(read()).isEqualTo(250);
    assertThat(mark()).startsWith("fold/2/1/");
  }

  @Test
  void snapshotOfABehaviorIsMarkedOrSkippedButNeverDeleted() throws SQLException {
    String where = " where persistence_id = 'ledger|" + id + "'";
    String unmark =
        "update snapshot set meta_ser_id = null, meta_ser_manifest = null, meta_payload = null"
            + where;
    storeWithMark("");
    Sql.execute(URL, unmark);
    assertThat(read()).isEqualTo(250);
    assertThat(mark()).startsWith("verified/1/");

    get(mesh.entities("ledger").passivate(id));
    assertThat(read()).isEqualTo(250);
    assertThat(Sql.count(URL, "snapshot" + where + " and meta_ser_id = 20")).isOne();

    get(mesh.entities("ledger").passivate(id));
    Sql.execute(URL, unmark);
    FACTOR.set(2);
    assertThat(read()).isEqualTo(500);
    assertThat(Sql.count(URL, "snapshot" + where)).isOne();
  }

  @Test
  void snapshotWhoseEventsAreGoneStays() throws SQLException {
    storeWithMark("fold/1/1");
    Sql.execute(
        URL,
        "delete from event_journal where sequence_number < 100 and persistence_id = 'ledger|"
            + id
            + "'");
    FACTOR.set(2);

    assertThat(read()).isEqualTo(250);
    assertThat(mark()).isNotEmpty();
  }

  private List<String> add(String... items) {
    return get(mesh.client(BAG).<Bag>askWithStatus(to -> new Bags.Add(id, List.of(items), to)))
        .items();
  }

  private List<String> preview(int index) {
    return get(mesh.client(BAG).<Bag>ask(to -> new Bags.Preview(id, index, to))).items();
  }

  @Test
  void missedModificationReachesNoSnapshotAndIsDiscardedAndReported() throws SQLException {
    add("preview");
    add(Bags.MANY);
    for (int i = 0; i < 9; i++) {
      add("filler");
      preview(0);
    }
    assertThat(preview(39_000).get(39_000)).isEqualTo("preview");

    add(IntStream.range(0, 200).mapToObj(i -> "item" + i).toArray(String[]::new));

    assertThat(add("last")).containsOnlyOnce("preview");
    assertThat(Diaries.admin(mesh.node(0), "GET", "/mesh/v1/check").body())
        .contains("CHECK-SNAPSHOTS", id, "Bag.items[39000] has another value");
    get(mesh.entities("bag").passivate(id));
    assertThat(Sql.count(URL, "snapshot where persistence_id = 'bag|" + id + "'")).isOne();
    assertThat(add("recovered")).containsOnlyOnce("preview");
  }
}
