package io.actormesh.state.consumer;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.consumer.JdbcWorkflowIndex.Runner;
import io.actormesh.state.consumer.LaneRows.Entry;
import io.actormesh.state.consumer.LaneTable.State;
import io.actormesh.state.consumer.LaneTable.Times;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements.Work;
import io.actormesh.state.sql.ScanCache;
import io.actormesh.throttle.Rate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link LaneStore} for PostgreSQL and H2. */
final class JdbcLaneStore implements LaneStore {

  private static final List<String> LIMITS =
      List.of("concurrency", "rate_permits", "rate_period", "rate_burst", "permitted_at");

  private static final String COUNT_ROWS =
      "SELECT count(*) FROM (SELECT 1 FROM actormesh_pending WHERE lane_partition = ? AND lane = ?"
          + " LIMIT ?) w";

  private static final String COUNT_PAUSED =
      "SELECT count(*) FROM actormesh_lane WHERE consumer_id = ? AND paused";

  private final Database database;
  private final InstantSource clock;
  private final Runner runner;
  private final SharedReads events;
  private final LaneTable table;
  private final LaneRows rows;
  private final LaneClaims claims;
  private final LaneScans scans;
  private final ScanCache<Totals> totals;

  JdbcLaneStore(
      Database database,
      InstantSource clock,
      Runner runner,
      SharedReads events,
      Acknowledgements acknowledgements) {
    this.database = database;
    this.clock = clock;
    this.runner = runner;
    this.events = events;
    this.table = new LaneTable(database);
    this.rows = new LaneRows(database, acknowledgements);
    this.claims = new LaneClaims(table, rows, clock);
    this.scans = new LaneScans(database, new PendingKeys(database));
    this.totals = new ScanCache<>(clock);
  }

  @Override
  public void assign(RegisteredConsumer consumer, List<Assignment> all) {
    change(consumer, true, connection -> rows.assign(connection, consumer, all, clock.millis()));
  }

  @Override
  public List<Grant> claim(
      RegisteredConsumer consumer, List<Request> requests, LaneLimits defaults, Duration duration) {
    return inTransaction(it -> claims.claim(it, consumer, requests, defaults, duration));
  }

  @Override
  public List<Claim> claimKeys(
      RegisteredConsumer consumer, Collection<String> keys, Duration duration) {
    Map<String, Long> from = new HashMap<>();
    keys.forEach(key -> from.put(key, 0L));
    return inTransaction(
        transaction -> {
          table.lockInH2(transaction, consumer);
          long now = clock.millis();
          long token = UUID.randomUUID().getLeastSignificantBits();
          Map<Claim, Entry> wanted = new LinkedHashMap<>();
          for (Entry entry : rows.first(transaction, consumer, from)) {
            Place place = entry.place();
            if (entry.pending().lane().isPresent()
                && (place.queue() != LaneSchema.CLAIMED || place.readyAt() <= now)) {
              wanted.put(entry.claim(token, now), entry);
            }
          }
          return rows.claim(transaction, consumer, wanted, duration);
        });
  }

  @Override
  public Map<String, List<StoredEvent>> events(RegisteredConsumer consumer, List<Claim> all) {
    return events.claimed(consumer, all.stream().map(Claim::pending).toList());
  }

  @Override
  public Set<String> finish(RegisteredConsumer consumer, List<Outcome> outcomes) {
    change(
        consumer,
        outcomes.stream().allMatch(LaneRows::isDeletion),
        connection -> rows.finish(connection, consumer, outcomes, clock.millis()));
    Map<String, Long> next = new HashMap<>();
    for (Outcome outcome : outcomes) {
      Claim claim = outcome.claim();
      long last = outcome instanceof Handled it ? it.last().sequenceNumber() : claim.place().row();
      next.put(claim.pending().key(), last + 1);
      if (outcome instanceof Released) {
        claims.rewind(consumer, claim.lane());
      }
    }
    return runner.run(connection -> rows.first(connection, consumer, next)).stream()
        .map(Entry::pending)
        .filter(pending -> pending.lane().isEmpty())
        .map(PendingKey::key)
        .collect(Collectors.toSet());
  }

  @Override
  public LanePage readyLanes(RegisteredConsumer consumer, Map<Integer, String> after, Instant by) {
    LanePage page = runner.run(it -> scans.ready(it, consumer, after, by.toEpochMilli()));
    page.lanes().forEach(lane -> claims.rewind(consumer, lane));
    return page;
  }

  @Override
  public KeyPage scan(
      RegisteredConsumer consumer,
      int partition,
      String afterKey,
      int limit,
      boolean withLaterEvents) {
    return inIndexOrder(
        it -> scans.scan(it, consumer, partition, afterKey, limit, withLaterEvents));
  }

  @Override
  public boolean setLimits(
      RegisteredConsumer consumer,
      String lane,
      Optional<LaneLimits> limits,
      Predicate<Optional<LaneLimits>> precondition) {
    Optional<Rate> rate = limits.flatMap(LaneLimits::rate);
    List<@Nullable Object> values =
        Arrays.asList(
            limits.map(LaneLimits::concurrency).orElse(null),
            rate.map(Rate::permits).orElse(null),
            rate.map(it -> it.period().toNanos()).orElse(null),
            rate.map(Rate::burst).orElse(null),
            null);
    return inTransaction(
        it -> {
          table.lock(it, consumer, lane);
          long now = clock.millis();
          State state = table.read(it, consumer, List.of(lane), name -> Times.START, now).get(0);
          boolean accepted = precondition.test(state.limits());
          if (accepted) {
            table.configure(it, consumer, lane, LIMITS, values, now);
          }
          return accepted;
        });
  }

  @Override
  public void setPaused(RegisteredConsumer consumer, String lane, boolean paused) {
    List<@Nullable Object> values = Arrays.asList(paused);
    change(
        consumer,
        false,
        it -> {
          table.lock(it, consumer, lane);
          table.configure(it, consumer, lane, List.of("paused"), values, clock.millis());
        });
  }

  @Override
  public Snapshot snapshot(RegisteredConsumer consumer, String lane) {
    return inIndexOrder(connection -> snapshots(connection, consumer, List.of(lane))).get(0);
  }

  @Override
  public List<Snapshot> list(RegisteredConsumer consumer, String after, int limit) {
    return inIndexOrder(it -> snapshots(it, consumer, scans.names(it, consumer, after, limit)));
  }

  private List<Snapshot> snapshots(
      Connection connection, RegisteredConsumer consumer, List<String> lanes) throws SQLException {
    List<Snapshot> snapshots = new ArrayList<>();
    long now = clock.millis();
    for (State state : table.read(connection, consumer, lanes, lane -> Times.START, now)) {
      String lane = lanes.get(snapshots.size());
      Times heads = state.heads();
      long expired = heads.claimed() <= now ? heads.claimed() : LaneTable.NEVER;
      long oldest = Math.min(expired, Math.min(heads.ready(), heads.retry()));
      int limit = MAX_COUNT + state.running();
      long all = count(connection, COUNT_ROWS, LaneSchema.partition(consumer, lane), lane, limit);
      snapshots.add(
          new Snapshot(
              lane,
              state.limits(),
              state.paused(),
              Math.max(0, all - state.running()),
              state.running(),
              Optional.of(oldest)
                  .filter(time -> time != LaneTable.NEVER)
                  .map(Instant::ofEpochMilli),
              Instant.ofEpochMilli(state.permittedAt())));
    }
    return snapshots;
  }

  @Override
  public boolean isPaused(RegisteredConsumer consumer, String lane) {
    return runner.run(
        connection -> count(connection, COUNT_PAUSED + " AND lane = ?", consumer.id(), lane) > 0);
  }

  @Override
  public Counted<Totals> totals(RegisteredConsumer consumer, Instant deadline) {
    return runner.run(
        connection ->
            totals.get(consumer.id(), deadline, () -> sum(connection, consumer, deadline)));
  }

  private ScanCache.Scan<Totals> sum(
      Connection connection, RegisteredConsumer consumer, Instant deadline) throws SQLException {
    long active = 0;
    var rest = LaneScans.everywhere(consumer, "");
    do {
      LanePage page = scans.ready(connection, consumer, rest, 0);
      active += page.examined();
      rest = page.rest();
    } while (!rest.isEmpty() && clock.instant().isBefore(deadline));
    String aggregates =
        "count(*) AS row_count, count(lane) AS in_lanes, count(CASE WHEN lane_queue = "
            + (LaneSchema.CLAIMED
                + " AND ready_at > "
                + clock.millis()
                + " THEN 1 END) AS running");
    long[] sums = new long[3];
    var pages = new PendingPages(database, consumer.id(), aggregates);
    while (active > 0 && pages.hasNext()) {
      long[] page =
          pages.next(connection, it -> new long[] {it.getLong(4), it.getLong(5), it.getLong(6)});
      Arrays.setAll(sums, i -> sums[i] + page[i]);
      if (!clock.instant().isBefore(deadline)) {
        break;
      }
    }
    long paused = count(connection, COUNT_PAUSED, consumer.id());
    // Finding a lane costs as much as counting ten rows.
    return new ScanCache.Scan<>(
        new Totals(sums[1] - sums[2], sums[2], active, paused),
        sums[0] + 10 * active + paused,
        !rest.isEmpty() || (active > 0 && pages.hasNext()));
  }

  private static long count(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return Jdbc.query(connection, sql, row -> row.getLong(1), parameters).get(0);
  }

  private interface Change {
    void run(Connection connection) throws SQLException;
  }

  /**
   * Runs a change atomically.
   *
   * @param oneStatement whether PostgreSQL needs no transaction for it
   */
  private void change(RegisteredConsumer consumer, boolean oneStatement, Change change) {
    Work<Boolean> work =
        connection -> {
          table.lockInH2(connection, consumer);
          change.run(connection);
          return true;
        };
    var unused =
        (oneStatement && database == Database.POSTGRESQL) ? runner.run(work) : inTransaction(work);
  }

  private <T> T inTransaction(Work<T> work) {
    return runner.run(connection -> Jdbc.inTransaction(connection, work));
  }

  private <T> T inIndexOrder(Work<T> work) {
    return runner.run(connection -> IndexOrder.run(connection, database, work));
  }
}
