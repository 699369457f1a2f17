package io.actormesh.state.consumer;

import static io.actormesh.state.consumer.LaneTable.NEVER;
import static io.actormesh.state.schema.LaneSchema.CLAIMED;
import static io.actormesh.state.schema.LaneSchema.READY;
import static io.actormesh.state.schema.LaneSchema.RETRY;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Grant;
import io.actormesh.runtime.state.LaneStore.Request;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.consumer.LaneRows.Entry;
import io.actormesh.state.consumer.LaneTable.State;
import io.actormesh.state.consumer.LaneTable.Times;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.EachRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The transaction that claims events within the limits of their lanes. It is thread-safe. */
final class LaneClaims {

  private static final int MAX_CURSORS = 4096;

  /** The distance of a cursor from the current time, which new rows stay within. */
  private static final long CURSOR_LAG_MILLIS = 2 * LaneRows.MAX_BACKDATING_MILLIS;

  /** The delay of the next request if another transaction has locked the lane. */
  private static final long LOCKED_DELAY_MILLIS = 20;

  /** The delay of the next request if attempts without a claim fill the lane. */
  private static final long FULL_DELAY_MILLIS = 1000;

  private record LaneId(int consumer, String lane) {}

  private final LaneTable table;
  private final LaneRows rows;
  private final InstantSource clock;

  /**
   * The times from which the queues of recently used lanes are read. Without them, each claim would
   * pass over the index entries of all rows that have left the lane since the last vacuum.
   */
  private final Map<LaneId, Times> cursors = new ConcurrentHashMap<>();

  LaneClaims(LaneTable table, LaneRows rows, InstantSource clock) {
    this.table = table;
    this.rows = rows;
    this.clock = clock;
  }

  /** Lets the next claim read a lane from its start, because a row may precede its cursor. */
  void rewind(RegisteredConsumer consumer, String lane) {
    cursors.remove(new LaneId(consumer.id(), lane));
  }

  /** Implements {@link LaneStore#claim}. Blocks. */
  List<Grant> claim(
      Connection transaction,
      RegisteredConsumer consumer,
      List<Request> requests,
      LaneLimits defaults,
      Duration duration)
      throws SQLException {
    List<String> lanes = requests.stream().map(Request::lane).toList();
    List<Boolean> locked = table.tryLock(transaction, consumer, lanes);
    long now = clock.millis();
    Function<String, Times> from =
        lane -> cursors.getOrDefault(new LaneId(consumer.id(), lane), Times.START);
    List<State> states = table.read(transaction, consumer, lanes, from, now);
    if (cursors.size() > MAX_CURSORS) {
      cursors.clear();
    }

    List<Turn> turns = new ArrayList<>();
    List<Turn> readers = new ArrayList<>();
    List<Object[]> ranges = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      Turn turn = new Turn(requests.get(i), states.get(i), defaults, locked.get(i), now);
      turns.add(turn);
      String lane = lanes.get(i);
      cursors.put(new LaneId(consumer.id(), lane), turn.cursor());
      for (int queue : new int[] {CLAIMED, READY, RETRY}) {
        if (turn.allows(queue, turn.heads[queue])) {
          // The additional row is the queue's next head.
          long partition = LaneSchema.partition(consumer, lane);
          ranges.add(new Object[] {partition, lane, queue, turn.heads[queue], turn.free + 1});
          readers.add(turn);
          turn.heads[queue] = NEVER;
        }
      }
    }

    long token = UUID.randomUUID().getLeastSignificantBits();
    Map<Claim, Entry> wanted = new LinkedHashMap<>();
    for (EachRow.Result<Entry> row : rows.queues(transaction, ranges)) {
      readers.get(row.index()).offer(row.value(), token, wanted);
    }
    Map<String, List<Claim>> claims =
        rows.claim(transaction, consumer, wanted, duration).stream()
            .collect(Collectors.groupingBy(Claim::lane));

    List<Grant> grants = new ArrayList<>();
    List<Object[]> rates = new ArrayList<>();
    for (Turn turn : turns) {
      String lane = turn.request.lane();
      grants.add(turn.grant(claims.getOrDefault(lane, List.of()), duration));
      long tat = turn.permits.tat();
      if (turn.locked && tat != 0 && tat != turn.state.tat()) {
        rates.add(new Object[] {tat, turn.permits.next(), consumer.id(), lane});
      }
    }
    table.write(transaction, consumer, List.of("rate_tat", "permitted_at"), rates, now);
    return grants;
  }

  /** The progress of one request. */
  private static final class Turn {
    final Request request;
    final State state;
    final boolean locked;
    final long now;
    final int concurrency;
    final LanePermits permits;

    /** The time of the first row that remains in each queue. */
    final long[] heads;

    int free;
    int taken;
    int retries;

    Turn(Request request, State state, LaneLimits defaults, boolean locked, long now) {
      this.request = request;
      this.state = state;
      this.locked = locked;
      this.now = now;
      LaneLimits limits = state.limits().orElse(defaults);
      concurrency = limits.concurrency();
      permits = new LanePermits(limits.rate(), state.tat(), now);
      heads = IntStream.of(READY, RETRY, CLAIMED).mapToLong(state.heads()::of).toArray();
      free = locked && !state.paused() ? permits.available(Math.min(request.limit(), slots())) : 0;
    }

    int slots() {
      return Math.max(0, concurrency - Math.max(state.running(), request.running()));
    }

    Times cursor() {
      long latest = now - CURSOR_LAG_MILLIS;
      return new Times(
          Math.min(heads[READY], latest),
          Math.min(heads[RETRY], latest),
          Math.min(heads[CLAIMED], latest));
    }

    boolean allows(int queue, long readyAt) {
      return free > 0 && readyAt <= now && (queue != RETRY || retries < request.retryLimit());
    }

    void offer(Entry entry, long token, Map<Claim, Entry> wanted) {
      int queue = entry.place().queue();
      if (allows(queue, entry.place().readyAt())) {
        wanted.put(entry.claim(token, permits.take()), entry);
        free--;
        taken++;
        retries += queue == RETRY ? 1 : 0;
      } else {
        heads[queue] = Math.min(heads[queue], entry.place().readyAt());
      }
    }

    Grant grant(List<Claim> claims, Duration duration) {
      // An early request keeps the reservations ahead of the attempts.
      long earliest = permits.next() - LaneStore.RESERVATION.toMillis() / 2;
      boolean full = claims.size() >= slots();
      if (full) {
        long delay =
            claims.isEmpty() && state.running() == 0 ? FULL_DELAY_MILLIS : duration.toMillis();
        earliest = Math.max(earliest, Math.min(state.expiry(), now + delay));
      }
      long ready = Math.min(heads[READY], heads[CLAIMED]);
      if (!locked || claims.size() < taken) {
        ready = Math.min(ready, now);
        earliest = Math.max(earliest, now + LOCKED_DELAY_MILLIS);
      }
      return new Grant(
          request.lane(), claims, next(ready, earliest), next(heads[RETRY], earliest), full);
    }

    Optional<Instant> next(long head, long earliest) {
      return head == NEVER || state.paused()
          ? Optional.empty()
          : Optional.of(Instant.ofEpochMilli(Math.max(head, earliest)));
    }
  }
}
