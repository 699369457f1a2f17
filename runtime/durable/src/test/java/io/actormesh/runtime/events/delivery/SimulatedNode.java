package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A scheduler with a model of its database, in virtual time. Every run fails if an event is
 * skipped, if a key has two deliveries in flight, or if a limit is exceeded.
 */
final class SimulatedNode {
  static final EventSource SOURCE = new EventSource("blog", "blog|", 8);

  enum Outcome {
    SUCCEED,
    FAIL,
    HANG
  }

  final SplittableRandom random;
  final PendingModel database;
  DeliveryScheduler scheduler;
  Tenures tenures;
  final long[] epochs = new long[SOURCE.partitions()];
  Consumer<Task.Deliver> onAttempt = task -> {};
  final BitSet held = new BitSet();
  Function<StoredEvent, Outcome> handler = event -> Outcome.SUCCEED;
  UnaryOperator<String> groupOfKey = key -> "";
  double databaseFailureRate;
  long duplicates;
  long attempts;

  private final ConsumerSettings settings;
  private final DeliveryLimits limits;
  private final VirtualTime time = VirtualTime.startingAt(0);
  private final Map<String, EventPosition> handled = new HashMap<>();
  private final Map<String, EventPosition> reported = new HashMap<>();
  private final Map<String, Long> inFlight = new HashMap<>();

  SimulatedNode(long seed, ConsumerSettings settings, DeliveryLimits limits, int eventSize) {
    this.random = new SplittableRandom(seed);
    this.database = new PendingModel(SOURCE, eventSize);
    this.settings = settings;
    this.limits = limits;
    restart();
    held.set(0, SOURCE.partitions());
    tick();
  }

  /** Replaces the scheduler and drops the tasks in flight, as a change of the history does. */
  void restart() {
    tenures = new Tenures(random.nextLong(), SOURCE.partitions(), partition -> epochs[partition]);
    scheduler =
        new DeliveryScheduler(
            settings,
            SOURCE,
            limits,
            key -> held.get(SOURCE.partitionOf(key)),
            time::nowMillis,
            new RetryBackoff(() -> Instant.ofEpochMilli(now()), random),
            tenures);
    inFlight.clear();
  }

  /** Commits events, and reports them if this node has written them. */
  void commit(String key, int count, boolean report) {
    long first = database.stream(key).highest + 1;
    database.append(key, count);
    if (report) {
      List<StoredEvent> events = database.range(key, first, first + count - 1);
      EventPosition previous = reported.put(key, events.get(count - 1).position());
      scheduler.onCommitted(
          events,
          first == 1 || new EventPosition(first - 1, events.get(0).writer()).equals(previous));
      poll();
    }
  }

  void erase(String key) {
    database.erase(key);
    scheduler.onErased(key);
    poll();
  }

  /** Returns the highest event of a key that has been handled since its last erasure. */
  long handled(String key) {
    EventPosition last = handled.getOrDefault(key, EventPosition.START);
    return last.writer().equals(database.stream(key).writer()) ? last.sequenceNumber() : 0;
  }

  /** Returns the milliseconds since the start of the simulation. */
  long now() {
    return time.nowMillis();
  }

  void runFor(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  void runUntil(BooleanSupplier condition, long maxMillis) {
    long end = now() + maxMillis;
    while (!condition.getAsBoolean()) {
      check(now() <= end, "the condition does not hold after " + maxMillis + " ms");
      time.runNext();
    }
  }

  private void after(long millis, Runnable action) {
    Tenures engine = tenures;
    time.after(
        millis * 1_000_000,
        () -> {
          if (engine.equals(tenures)) {
            action.run();
            poll();
          }
        });
  }

  private void tick() {
    time.after(50_000_000, this::tick);
    scheduler.onTick((BitSet) held.clone()).forEach(task -> finish(task, Outcome.FAIL));
    poll();
  }

  private void poll() {
    scheduler.poll().forEach(this::start);
    check(scheduler.keysInMemory() <= limits.keys(), "too many keys");
    int readAhead = DeliveryLimits.MAX_READS * DeliveryLimits.MAX_PAGE;
    check(scheduler.stats().bufferedEvents() <= 2 * limits.events() + readAhead, "too many events");
  }

  private void start(Task task) {
    if (task instanceof Task.Deliver deliver) {
      deliver(deliver);
    } else if (task instanceof Task.Read read) {
      query(
          () -> {
            var page = database.events(read.key(), read.after(), read.limit());
            return () -> scheduler.onRead(read, page);
          },
          () -> scheduler.onReadFailed(read, null));
    } else if (task instanceof Task.Serial serial) {
      query(() -> run(serial, scheduler.serial()), () -> scheduler.serial().onFailed(serial));
    }
  }

  /** Runs a query, and reports its result later. A failed query may have taken effect. */
  private void query(Supplier<Runnable> query, Runnable failed) {
    boolean fails = random.nextDouble() < databaseFailureRate;
    after(
        random.nextInt(3),
        () -> {
          Runnable succeeded = fails && random.nextBoolean() ? failed : query.get();
          after(random.nextInt(3), fails ? failed : succeeded);
        });
  }

  private Runnable run(Task.Serial task, SerialTasks receiver) {
    if (task instanceof Task.Acknowledge acknowledge) {
      acknowledge.acknowledgements().forEach(database::acknowledge);
      return () -> receiver.onAcknowledged(acknowledge);
    }
    if (task instanceof Task.LookUp lookUp) {
      var found = database.firstPending(lookUp.keys());
      return () -> receiver.onLookedUp(lookUp, found);
    }
    if (task instanceof Task.Park park) {
      park.failures().forEach(database::recordFailure);
      return () -> receiver.onParked(park);
    }
    if (task instanceof Task.Probe probe) {
      var found = database.pendingPartitions(probe.partitions());
      return () -> receiver.onProbed(probe, found);
    }
    Task.Scan scan = (Task.Scan) task;
    var page = database.pendingKeys(scan.partition(), scan.afterKey(), scan.limit());
    return () -> receiver.onScanned(scan, scan.pageOf(page));
  }

  private void deliver(Task.Deliver task) {
    StoredEvent first = task.events().get(0);
    attempts++;
    onAttempt.accept(task);
    check(held.get(SOURCE.partitionOf(task.key())), "delivery of a foreign key");
    check(inFlight.put(task.key(), task.id()) == null, "concurrent deliveries of a key");
    int groups = settings.supersedable() ? 2 : 1;
    check(
        inFlight.size() <= settings.concurrency() + groups * settings.slowSlots(),
        "too many deliveries");
    check(first.writer().equals(database.stream(task.key()).writer()), "erased event");
    check(first.sequenceNumber() <= handled(task.key()) + 1, "skipped event");
    duplicates += first.sequenceNumber() <= handled(task.key()) ? 1 : 0;
    Outcome outcome =
        task.events().stream().map(handler).max(Comparator.naturalOrder()).orElseThrow();
    if (settings.supersedable() && !scheduler.admit(task, groupOfKey.apply(task.key()))) {
      after(1, () -> finish(task, Outcome.FAIL));
    } else if (outcome != Outcome.HANG) {
      after(random.nextInt(3), () -> finish(task, outcome));
    } else {
      // An admission can free a slot.
      after(0, () -> {});
    }
  }

  private void finish(Task.Deliver task, Outcome outcome) {
    if (!inFlight.remove(task.key(), task.id())) {
      return;
    }
    StoredEvent last = task.events().get(task.events().size() - 1);
    if (outcome == Outcome.SUCCEED && last.sequenceNumber() > handled(task.key())) {
      handled.put(task.key(), last.position());
    }
    check(
        scheduler.onDelivered(
            task,
            outcome == Outcome.SUCCEED
                ? null
                : new AttemptFailure("failed", failureOf(task.key()), Duration.ZERO)),
        "ignored");
  }

  private RetryState failureOf(String key) {
    RetryRecorder recorder = new RetryRecorder(DeliveryAttempt.first(1));
    recorder.setGroup(groupOfKey.apply(key));
    return recorder.state();
  }

  private void check(boolean condition, String problem) {
    if (!condition) {
      throw new AssertionError("At " + now() + " ms: " + problem);
    }
  }
}
