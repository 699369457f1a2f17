package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Handled;
import io.actormesh.runtime.state.LaneStore.Outcome;
import io.actormesh.runtime.state.LaneStore.Request;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.consumer.LaneScans;
import io.actormesh.state.consumer.PendingPages;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.throttle.Rate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the blocks that PostgreSQL reads for the operations of lanes beside large backlogs. */
@Tag("full")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PostgresLaneCostTest {

  private enum Statistics {
    NONE,
    OF_A_SMALL_TABLE,
    CURRENT
  }

  private static final int ROWS = 1_000_000;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final LaneLimits LIMITS = LaneLimits.concurrency(8).withRate(Rate.perSecond(9999));
  private static final Pattern BLOCKS =
      Pattern.compile("(?s)Query Text: .*?Buffers: shared(?: hit=(\\d+))?(?: read=(\\d+))?");

  private final SoftAssertions costs = new SoftAssertions();
  private PostgresServer server;
  private ConsumerFixture db;
  private RegisteredConsumer consumer;
  private LaneStore lanes;

  @BeforeEach
  void start() throws Exception {
    server = PostgresServer.start();
    server.execute("alter system set autovacuum = off");
    server.execute("select pg_reload_conf()");
    server.execute("alter database postgres set session_preload_libraries = auto_explain");
    for (String setting :
        List.of("min_duration = 0", "analyze = on", "timing = off", "buffers = on")) {
      server.execute("alter database postgres set auto_explain.log_" + setting);
    }
    db = new ConsumerFixture(server.url());
    consumer = db.register("jobs", new EventSource("job", "job|", 8), false);
    lanes = db.store().lanes();
  }

  @AfterEach
  void stop() {
    db.close();
    server.close();
  }

  @ParameterizedTest
  @EnumSource
  void noOperationReadsABacklog(Statistics statistics) throws Exception {
    if (statistics == Statistics.OF_A_SMALL_TABLE) {
      fill(300, "'early' || n", "'early' || n % 10");
      server.execute("vacuum analyze");
    }
    // The driver and the server cache the plans of these executions.
    for (int i = 0; i < 12; i++) {
      var unused = runJob("warm" + i, "quiet");
    }
    fill(ROWS, "'flood' || n", "'flood'");
    fill(ROWS / 10, "'single' || n", "'lane' || n");
    server.execute(
        "insert into actormesh_lane (consumer_id, lane, concurrency) select consumer_id, lane, 3 from actormesh_pending where lane like 'lane%'");
    server.execute(
        "insert into actormesh_pending (consumer_id, partition_id, entity_key, first_number, last_number, since)"
            + (" select " + consumer.id() + ", " + consumer.source().partitionOf("hot"))
            + (", 'hot', n, n, 1 from generate_series(1, " + ROWS / 10 + ") n"));
    if (statistics == Statistics.CURRENT) {
      server.execute("analyze");
    }
    measure();
    costs.assertAll();
  }

  private void measure() throws Exception {
    ConsumerStore store = db.store();
    lanes.assign(consumer, List.of(new Assignment("hot", 1, "hot", false)));
    limit("quiet job", 300, () -> runJob("new", "quiet"));
    limit("flood", 1000, () -> run("flood"));
    limit("one of many lanes", 300, () -> run("lane7"));
    limit("hot key", 300, () -> run("hot"));
    limit("keys", 100, () -> lanes.claimKeys(consumer, List.of("hot", "flood99"), MINUTE));
    limit(
        "sweep",
        5000,
        () -> lanes.readyLanes(consumer, LaneScans.everywhere(consumer, ""), Instant.now()));
    limit("scan", 2500, () -> lanes.scan(consumer, 0, "", 256, true));
    limit("page of keys", 600, () -> store.pendingKeys(consumer, 0, "", 256));
    limit("list", 1000, () -> lanes.list(consumer, "lane", 10));
    limit("snapshot", LaneStore.MAX_COUNT / 10, () -> lanes.snapshot(consumer, "flood"));
    limit(
        "skip",
        300,
        () -> store.skip(consumer, "flood50", 1) + store.skip(consumer, "single50", 1));
    limit("retry", 100, () -> store.retry(consumer, "flood77") || store.retryAll(consumer) > 0);
    limit("page of instances", 1000, () -> store.workflows().ids(consumer, false, "flood5", 51));
    assertThat(store.workflows().ids(consumer, false, "flood99999", 3))
        .containsExactly("flood999990", "flood999991", "flood999992");
    limit("failing keys", 100, () -> store.failingKeys(consumer, "", 10));
    limit("page of a repartitioning", 1200, () -> store.pendingKeys(consumer, 1, "", 500));
    try (Connection connection = Sql.connect(server.url())) {
      Jdbc.execute(connection, PostgresSession.INIT_SQL);
      var pages = new PendingPages(Database.POSTGRESQL, consumer.id(), "count(lane)");
      limit(
          "page of a backlog",
          2 * PendingPages.ROWS + 1000,
          () -> pages.next(connection, row -> true));
    }

    try (Connection old = db.begin()) {
      // This transaction keeps PostgreSQL from marking the index entries of deleted rows.
      Jdbc.execute(old, "select txid_current()");
      server.execute(
          "delete from actormesh_pending where lane = 'flood' and ready_at < " + ROWS / 2);
      assertThat(run("flood")).isNotEmpty();
      limit("flood after dead rows", 1000, () -> run("flood"));
    }

    // Each page of these counts must complete within the statement timeout.
    assertThat(lanes.totals(consumer, Counted.NO_DEADLINE).value().activeLanes())
        .isGreaterThan(ROWS / 10 - 10);
    assertThat(store.backlog(consumer).events()).isGreaterThan(ROWS / 2);
  }

  private void limit(String operation, long maxBlocks, Callable<?> work) throws Exception {
    int start = server.log().length();
    var unused = work.call();
    String log = server.log().substring(start);
    long blocks =
        BLOCKS
            .matcher(log)
            .results()
            .flatMap(match -> Stream.of(match.group(1), match.group(2)))
            .mapToLong(number -> number == null ? 0 : Long.parseLong(number))
            .sum();
    costs.assertThat(blocks).as(operation).isBetween(1L, maxBlocks);
  }

  private List<Claim> runJob(String key, String lane) throws Exception {
    db.fill("job|" + key, 1, 1, 1);
    lanes.assign(consumer, List.of(new Assignment(key, 1, lane, false)));
    return run(lane);
  }

  private List<Claim> run(String lane) {
    List<Claim> claims =
        lanes.claim(consumer, List.of(new Request(lane, 8, 8, 0)), LIMITS, MINUTE).get(0).claims();
    assertThat(claims).as(lane).isNotEmpty();
    var unusedEvents = lanes.events(consumer, claims);
    List<Outcome> outcomes = new ArrayList<>();
    claims.forEach(
        it -> outcomes.add(new Handled(it, new EventPosition(it.pending().first(), ""), true)));
    var unusedKeys = lanes.finish(consumer, outcomes);
    return claims;
  }

  /** Adds rows to lanes. The partition of a key is computed only where a test looks it up. */
  private void fill(int rows, String key, String lane) throws SQLException {
    server.execute(
        "insert into actormesh_pending (consumer_id, partition_id, entity_key, first_number, last_number,"
            + " since, lane, lane_partition, lane_queue, ready_at, claim_token, hidden_attempt)"
            + (" select "
                + consumer.id()
                + ", case when n < 100 or n - "
                + ROWS / 2
                + " between 0 and 99")
            + (" then actormesh_partition("
                + key
                + ", 8) else n % 8 end, "
                + key
                + ", 1, 1, n, "
                + lane
                + ", ")
            + (LaneSchema.partition(consumer, 0)
                + " + actormesh_partition("
                + lane
                + ", 8), 0, n, 0, false")
            + (" from generate_series(1, " + rows + ") n"));
  }
}
