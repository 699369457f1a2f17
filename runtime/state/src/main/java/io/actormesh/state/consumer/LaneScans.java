package io.actormesh.state.consumer;

import static io.actormesh.state.schema.LaneSchema.CLAIMED;
import static io.actormesh.state.schema.LaneSchema.RETRY;

import io.actormesh.runtime.state.LaneStore.KeyPage;
import io.actormesh.runtime.state.LaneStore.LanePage;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The queries that find lanes, and the keys outside them. All methods block. */
public final class LaneScans {

  private static final int LANES_PER_STEP = 256;

  /**
   * The rows that one step of a scan reads. A new job waits for the step before it joins its lane.
   */
  private static final int ROWS_PER_STEP = 1000;

  /** The query for the next lane of a partition, and whether it is ready. */
  private static final String NEXT_LANE =
      ("SELECT lane, (ready_at <= ?3 OR " + isReady(RETRY) + " OR " + isReady(CLAIMED) + ")")
          + " AND (SELECT paused FROM actormesh_lane l WHERE l.consumer_id = ?4 AND l.lane = f.lane) IS NOT TRUE"
          + " FROM (SELECT lane, ready_at FROM actormesh_pending WHERE lane_partition = ?1"
          + (" AND lane >= ?2" + LaneSchema.IN_ORDER + " LIMIT 1) f");

  private static final String WINDOW =
      " FROM (SELECT entity_key, lane FROM actormesh_pending"
          + " WHERE consumer_id = ? AND partition_id = ? AND entity_key >= ?"
          + (PendingKeys.IN_ORDER + " LIMIT ?) w");

  private record Window(int rows, int inLanes, String lastKey) {}

  private record Found(String lane, boolean ready) {}

  private final Database database;
  private final PendingKeys keys;
  private final EachRow nextLane;

  LaneScans(Database database, PendingKeys keys) {
    this.database = database;
    this.keys = keys;
    this.nextLane = EachRow.query(database, "bigint varchar bigint int", NEXT_LANE);
  }

  private static String isReady(int queue) {
    return "(SELECT p.ready_at FROM actormesh_pending p WHERE p.lane_partition = ?1"
        + (" AND p.lane = f.lane AND p.lane_queue = " + queue)
        + " ORDER BY p.lane_partition, p.lane, p.lane_queue, p.ready_at LIMIT 1) <= ?3";
  }

  /** Returns the position after a lane in every partition. */
  public static Map<Integer, String> everywhere(RegisteredConsumer consumer, String after) {
    return IntStream.range(0, consumer.source().partitions())
        .boxed()
        .collect(Collectors.toMap(partition -> partition, partition -> after));
  }

  /** Implements {@link LaneStore#readyLanes}. */
  LanePage ready(
      Connection connection, RegisteredConsumer consumer, Map<Integer, String> after, long by)
      throws SQLException {
    LanePage page = new LanePage(new ArrayList<>(), after, 0);
    while (!page.rest().isEmpty() && page.examined() < LANES_PER_STEP) {
      LanePage next = next(connection, consumer, page.rest(), by);
      page.lanes().addAll(next.lanes());
      page = new LanePage(page.lanes(), next.rest(), page.examined() + next.examined());
    }
    return page;
  }

  /** Examines one lane in each partition. */
  private LanePage next(
      Connection connection, RegisteredConsumer consumer, Map<Integer, String> after, long by)
      throws SQLException {
    List<Integer> partitions = List.copyOf(after.keySet());
    List<Object[]> rows = new ArrayList<>();
    after.forEach(
        (partition, lane) ->
            rows.add(
                new Object[] {
                  LaneSchema.partition(consumer, partition),
                  IndexOrder.successor(lane),
                  by,
                  consumer.id()
                }));
    List<String> ready = new ArrayList<>();
    Map<Integer, String> rest = new HashMap<>();
    for (var row :
        nextLane.read(connection, rows, it -> new Found(it.getString(1), it.getBoolean(2)))) {
      rest.put(partitions.get(row.index()), row.value().lane());
      if (row.value().ready()) {
        ready.add(row.value().lane());
      }
    }
    return new LanePage(ready, rest, rest.size());
  }

  /** Returns the names for {@link LaneStore#list}, by merging the partitions and the lane table. */
  List<String> names(Connection connection, RegisteredConsumer consumer, String after, int limit)
      throws SQLException {
    // PostgreSQL sorts by code points, and H2 by UTF-16 code units.
    Comparator<String> order =
        database == Database.H2
            ? Comparator.naturalOrder()
            : Comparator.comparing(name -> name.codePoints().toArray(), Arrays::compare);
    TreeSet<String> next = new TreeSet<>(order);
    next.addAll(next(connection, consumer, everywhere(consumer, after), 0).rest().values());
    String configured =
        "SELECT lane FROM actormesh_lane WHERE consumer_id = ? AND lane > ?"
            + " AND (paused OR concurrency > 0) ORDER BY consumer_id, lane LIMIT ?";
    next.addAll(Jdbc.strings(connection, configured, consumer.id(), after, limit));
    List<String> names = new ArrayList<>();
    while (names.size() < limit && !next.isEmpty()) {
      String lane = next.first();
      next.remove(lane);
      names.add(lane);
      var position = Map.of(consumer.source().partitionOf(lane), lane);
      next.addAll(next(connection, consumer, position, 0).rest().values());
    }
    return names;
  }

  /** Implements {@link LaneStore#scan}. */
  KeyPage scan(
      Connection connection,
      RegisteredConsumer consumer,
      int partition,
      String afterKey,
      int limit,
      boolean withLaterEvents)
      throws SQLException {
    String from = IndexOrder.successor(afterKey);
    Window window =
        Jdbc.query(
                connection,
                "SELECT count(*), count(lane), coalesce(max(entity_key), '')" + WINDOW,
                row -> new Window(row.getInt(1), row.getInt(2), row.getString(3)),
                consumer.id(),
                partition,
                from,
                ROWS_PER_STEP)
            .get(0);
    boolean full = window.rows() == ROWS_PER_STEP;
    List<String> found = List.of();
    // One more row shows whether the window's last key has a later event.
    if (window.inLanes() < window.rows() || (full && withLaterEvents)) {
      String sql =
          ("SELECT entity_key" + WINDOW + " WHERE entity_key <= ? GROUP BY entity_key")
              + (" HAVING count(lane) = 0" + (withLaterEvents ? " OR count(*) > 1" : ""))
              + " ORDER BY entity_key LIMIT ?";
      int rows = ROWS_PER_STEP + 1;
      found =
          Jdbc.strings(
              connection, sql, consumer.id(), partition, from, rows, window.lastKey(), limit);
    }
    Map<String, PendingKey> first = keys.first(connection, consumer, found);
    return new KeyPage(
        found.stream().filter(first::containsKey).map(first::get).toList(),
        found.size() == limit
            ? Optional.of(found.get(limit - 1))
            : full ? Optional.of(window.lastKey()) : Optional.empty(),
        window.rows());
  }
}
