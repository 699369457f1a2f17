package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An in-memory model of the lanes of one consumer. Every rate has a burst of 1. */
final class LaneModel implements LaneStore {
  private static final int LARGE_EVENT_BYTES = 16 << 10;

  /** The first event of a key. The time of a claimed row is the expiry of its claim. */
  private static final class Row {
    final String key;
    final Lane lane;
    boolean hidden;
    boolean retry;
    long time;
    @Nullable Claim claim;

    Row(String key, Lane lane) {
      this.key = key;
      this.lane = lane;
    }

    NavigableSet<Row> queue() {
      return claim != null ? lane.claimed : retry ? lane.retries : lane.ready;
    }
  }

  private static final class Lane {
    static final Comparator<Row> ORDER =
        Comparator.<Row>comparingLong(row -> row.time).thenComparing(row -> row.key);

    final String name;
    final NavigableSet<Row> ready = new TreeSet<>(ORDER);
    final NavigableSet<Row> retries = new TreeSet<>(ORDER);
    final NavigableSet<Row> claimed = new TreeSet<>(ORDER);
    Optional<LaneLimits> limits = Optional.empty();
    boolean paused;
    long permittedAt;

    Lane(String name) {
      this.name = name;
    }
  }

  final PendingModel pending;
  private final EventSource source;
  private final LongSupplier millis;
  private final Map<String, Row> rows = new HashMap<>();
  private final Map<Integer, NavigableMap<String, Lane>> lanes = new HashMap<>();
  private long lastToken;

  /** The number of lanes for which claims have been requested. */
  long requests;

  LaneModel(EventSource source, int eventSize, LongSupplier millis) {
    this.pending = new PendingModel(source, eventSize);
    this.source = source;
    this.millis = millis;
  }

  private NavigableMap<String, Lane> lanesOf(int partition) {
    return lanes.computeIfAbsent(partition, any -> new TreeMap<>());
  }

  private Lane lane(String name) {
    return lanesOf(source.partitionOf(name)).computeIfAbsent(name, Lane::new);
  }

  PendingKey withLane(PendingKey key) {
    return new PendingKey(
        key.key(),
        key.first(),
        key.since(),
        key.failure(),
        Optional.ofNullable(rows.get(key.key())).map(row -> row.lane.name));
  }

  /** Stores an acknowledgement that was made without a claim. */
  void acknowledge(Acknowledgement range) {
    long before = pending.stream(range.key()).acknowledged;
    pending.acknowledge(range);
    if (pending.stream(range.key()).acknowledged > before) {
      remove(range.key());
    }
  }

  private void remove(String key) {
    Row row = rows.remove(key);
    if (row != null) {
      row.queue().remove(row);
    }
  }

  private static void move(Row row, @Nullable Claim claim, long time) {
    row.queue().remove(row);
    row.claim = claim;
    row.time = time;
    row.queue().add(row);
  }

  private void join(String key, String lane, boolean hidden) {
    Row row = new Row(key, lane(lane));
    row.hidden = hidden;
    rows.put(key, row);
    move(row, null, millis.getAsLong());
  }

  @Override
  public void assign(RegisteredConsumer consumer, List<Assignment> assignments) {
    for (Assignment each : assignments) {
      if (!rows.containsKey(each.key())
          && pending.stream(each.key()).acknowledged + 1 == each.sequenceNumber()) {
        join(each.key(), each.lane(), each.hiddenAttempt());
      }
    }
  }

  @Override
  public List<Grant> claim(
      RegisteredConsumer consumer, List<Request> all, LaneLimits defaults, Duration duration) {
    requests += all.size();
    return all.stream().map(request -> claim(request, defaults, duration)).toList();
  }

  private Grant claim(Request request, LaneLimits defaults, Duration duration) {
    long now = millis.getAsLong();
    Lane lane = lane(request.lane());
    LaneLimits limits = lane.limits.orElse(defaults);
    List<Claim> claims = new ArrayList<>();
    if (lane.paused) {
      return new Grant(lane.name, claims, Optional.empty(), Optional.empty(), false);
    }
    while (isDue(lane.claimed, now)) {
      expire(lane.claimed.first());
    }
    int free = limits.concurrency() - Math.max(lane.claimed.size(), request.running());
    int retries = request.retryLimit();
    while (claims.size() < Math.min(free, request.limit())
        && lane.permittedAt <= now + RESERVATION.toMillis()
        && (isDue(lane.ready, now) || (retries-- > 0 && isDue(lane.retries, now)))) {
      long start = Math.max(now, lane.permittedAt);
      limits
          .rate()
          .ifPresent(rate -> lane.permittedAt = start + rate.period().toMillis() / rate.permits());
      claims.add(
          claim((isDue(lane.ready, now) ? lane.ready : lane.retries).first(), start, duration));
    }
    long fullUntil = lane.claimed.isEmpty() ? now + 1000 : lane.claimed.first().time;
    long earliest =
        Math.max(
            lane.permittedAt - RESERVATION.toMillis() / 2, claims.size() >= free ? fullUntil : 0);
    boolean onlyClaims = lane.ready.isEmpty() && lane.claimed.size() > claims.size();
    return new Grant(
        lane.name,
        claims,
        next(onlyClaims ? lane.claimed : lane.ready, earliest),
        next(lane.retries, earliest),
        claims.size() >= free);
  }

  private Claim claim(Row row, long start, Duration duration) {
    PendingKey key = requireNonNull(pending.firstPending(List.of(row.key)).get(row.key));
    Claim claim =
        new Claim(
            withLane(key),
            row.lane.name,
            ++lastToken,
            row.hidden,
            Instant.ofEpochMilli(start),
            new Place(0, 0, row.time));
    move(row, claim, start + duration.toMillis());
    return claim;
  }

  private static void expire(Row row) {
    row.hidden = true;
    move(row, null, 0);
  }

  private static boolean isDue(NavigableSet<Row> queue, long time) {
    return !queue.isEmpty() && queue.first().time <= time;
  }

  private static Optional<Instant> next(NavigableSet<Row> queue, long earliest) {
    return queue.isEmpty()
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(Math.max(earliest, queue.first().time)));
  }

  @Override
  public List<Claim> claimKeys(
      RegisteredConsumer consumer, Collection<String> keys, Duration duration) {
    return keys.stream()
        .filter(rows::containsKey)
        .map(key -> requireNonNull(rows.get(key)))
        .filter(row -> row.claim == null)
        .map(row -> claim(row, millis.getAsLong(), duration))
        .toList();
  }

  @Override
  public Map<String, List<StoredEvent>> events(RegisteredConsumer consumer, List<Claim> claims) {
    Map<String, List<StoredEvent>> found = new HashMap<>();
    claims.forEach(
        claim ->
            found.put(
                claim.pending().key(),
                pending.events(claim.pending().key(), EventPosition.START, 2)));
    found.values().removeIf(events -> events.get(0).size() > LARGE_EVENT_BYTES);
    return found;
  }

  @Override
  public Set<String> finish(RegisteredConsumer consumer, List<Outcome> outcomes) {
    Set<String> continuing = new HashSet<>();
    for (Outcome outcome : outcomes) {
      String key = outcome.claim().pending().key();
      Row row = rows.get(key);
      if (row != null && outcome.claim().equals(row.claim)) {
        finish(row, outcome);
      }
      PendingModel.Stream stream = pending.stream(key);
      if (stream.highest > stream.acknowledged + (rows.containsKey(key) ? 1 : 0)) {
        continuing.add(key);
      }
    }
    return continuing;
  }

  private void finish(Row row, Outcome outcome) {
    if (outcome instanceof Handled handled) {
      acknowledge(new Acknowledgement(row.key, handled.last().sequenceNumber(), handled.last()));
      if (handled.keepLane()) {
        join(row.key, row.lane.name, false);
      }
    } else if (outcome instanceof Failed failed) {
      pending.recordFailure(row.key, failed.failure());
      row.retry = failed.failure().attempts() > 1;
      move(row, null, failed.failure().nextAttempt().toEpochMilli());
    } else {
      move(row, null, outcome.claim().place().readyAt());
    }
  }

  @Override
  public LanePage readyLanes(RegisteredConsumer consumer, Map<Integer, String> after, Instant by) {
    List<String> found = new ArrayList<>();
    Map<Integer, String> rest = new HashMap<>();
    int examined = 0;
    for (Map.Entry<Integer, String> cursor : after.entrySet()) {
      int count = 0;
      for (Lane lane : lanesOf(cursor.getKey()).tailMap(cursor.getValue(), false).values()) {
        if (!lane.paused
            && List.of(lane.ready, lane.retries, lane.claimed).stream()
                .anyMatch(queue -> isDue(queue, by.toEpochMilli()))) {
          found.add(lane.name);
        }
        examined++;
        if (++count == 64) {
          rest.put(cursor.getKey(), lane.name);
          break;
        }
      }
    }
    return new LanePage(found, rest, examined);
  }

  @Override
  public KeyPage scan(
      RegisteredConsumer consumer,
      int partition,
      String afterKey,
      int limit,
      boolean withLaterEvents) {
    List<PendingKey> page = pending.pendingKeys(partition, afterKey, limit);
    return new KeyPage(
        page.stream()
            .map(this::withLane)
            .filter(
                key ->
                    key.lane().isEmpty()
                        || (withLaterEvents && pending.stream(key.key()).highest > key.first()))
            .toList(),
        page.size() < limit ? Optional.empty() : Optional.of(page.get(limit - 1).key()),
        page.size());
  }

  @Override
  public boolean setLimits(
      RegisteredConsumer consumer,
      String lane,
      Optional<LaneLimits> limits,
      Predicate<Optional<LaneLimits>> precondition) {
    lane(lane).limits = limits;
    return true;
  }

  @Override
  public void setPaused(RegisteredConsumer consumer, String lane, boolean paused) {
    lane(lane).paused = paused;
  }

  @Override
  public Snapshot snapshot(RegisteredConsumer consumer, String lane) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<Snapshot> list(RegisteredConsumer consumer, String after, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isPaused(RegisteredConsumer consumer, String lane) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Counted<Totals> totals(RegisteredConsumer consumer, Instant deadline) {
    throw new UnsupportedOperationException();
  }
}
