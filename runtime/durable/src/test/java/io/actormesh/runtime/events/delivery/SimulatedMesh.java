package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Two schedulers with a model of their lanes, in virtual time. Every run fails if an event is
 * skipped, or if a key has two attempts with a turn in flight. Times are in milliseconds.
 */
final class SimulatedMesh {
  static final EventSource SOURCE = new EventSource("hooks", "hooks|", 8);
  static final RegisteredConsumer CONSUMER =
      new RegisteredConsumer(
          1, "post", SOURCE, RegisteredConsumer.Phase.ACTIVE, Instant.EPOCH, 0, Optional.empty());

  /** The duration of an attempt that fails immediately. */
  static final long FAIL = -1;

  /** The duration of an attempt that times out. */
  static final long HANG = Long.MAX_VALUE;

  /** The duration of an attempt that times out, and blocks its thread for as long again. */
  static final long BLOCK = Long.MAX_VALUE - 1;

  /** An attempt that has reached the application. */
  record Start(long time, Task.Deliver task) {}

  final SplittableRandom random;
  final LaneModel database;
  final Node[] nodes = new Node[2];
  final int[] owners = new int[SOURCE.partitions()];
  final Map<String, List<Start>> starts = new HashMap<>();
  final Map<String, Integer> maxRunning = new HashMap<>();
  ToLongFunction<Task.Deliver> duration = task -> 1;
  Predicate<String> canceled = key -> false;
  double lostNudges;
  double databaseFailures;
  int reads;

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final InstantSource clock = () -> Instant.ofEpochMilli(now());
  private final DeliveryLimits limits;
  private final Map<String, Long> handled = new HashMap<>();
  private final Map<String, Integer> running = new HashMap<>();
  private final Map<String, Task.Deliver> runningKeys = new HashMap<>();

  SimulatedMesh(long seed, ConsumerSettings settings, DeliveryLimits limits, int eventSize) {
    this.random = new SplittableRandom(seed);
    this.database = new LaneModel(SOURCE, eventSize, this::now);
    this.limits = limits;
    for (int partition = 0; partition < owners.length; partition++) {
      owners[partition] = partition % 2;
    }
    nodes[0] = new Node(0, settings);
    nodes[1] = new Node(1, settings);
    tick();
  }

  static String laneOf(String key) {
    return key.substring(0, key.indexOf(':'));
  }

  Node ownerOf(String name) {
    return nodes[owners[SOURCE.partitionOf(name)]];
  }

  /** Kills a node, and starts another one with the given settings. */
  void crash(int index, ConsumerSettings settings) {
    List.copyOf(nodes[index].inFlight).forEach(this::leave);
    nodes[index] = new Node(index, settings);
  }

  void commit(String key) {
    database.pending.append(key, 1);
    long number = database.pending.stream(key).highest;
    Node node = ownerOf(key);
    node.scheduler.onCommitted(database.pending.range(key, number, number), number == 1);
    node.poll();
  }

  /** Stores a job in its lane without telling a node, as before a restart. */
  void store(String key) {
    database.pending.append(key, 1);
    database.assign(CONSUMER, List.of(new Assignment(key, 1, laneOf(key), false)));
  }

  void nudge(List<String> lanes, List<String> keys) {
    for (Node node : nodes) {
      if (random.nextDouble() >= lostNudges) {
        node.after(1, () -> node.scheduler.onNudged(lanes, keys));
      }
    }
  }

  long handled(String key) {
    return handled.getOrDefault(key, 0L);
  }

  List<Start> starts(String lane) {
    return starts.computeIfAbsent(lane, any -> new ArrayList<>());
  }

  int lanesInMemory() {
    return nodes[0].scheduler.lanes().turns.size() + nodes[1].scheduler.lanes().turns.size();
  }

  long now() {
    return time.nowMillis();
  }

  void runFor(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  /** Returns the time that the condition has taken. */
  long runUntil(BooleanSupplier condition, long maxMillis) {
    long start = now();
    while (!condition.getAsBoolean()) {
      check(now() <= start + maxMillis, "the condition does not hold after " + maxMillis + " ms");
      time.runNext();
    }
    return now() - start;
  }

  private void tick() {
    time.after(50_000_000, this::tick);
    for (Node node : nodes) {
      BitSet held = new BitSet();
      for (int partition = 0; partition < owners.length; partition++) {
        held.set(partition, owners[partition] == node.index);
      }
      node.scheduler.onTick(held).forEach(node::timeOut);
      node.poll();
    }
  }

  private void leave(Task.Deliver task) {
    if (runningKeys.remove(task.key(), task)) {
      running.merge(laneOf(task.key()), -1, Integer::sum);
    }
  }

  private void check(boolean condition, String problem) {
    if (!condition) {
      throw new AssertionError("At " + now() + " ms: " + problem);
    }
  }

  /** A scheduler, and the part of {@link DeliveryEngine} that runs its tasks. */
  final class Node {
    final DeliveryScheduler scheduler;
    final List<Task.Deliver> inFlight = new ArrayList<>();
    private final int index;
    private final ConsumerSettings settings;
    private long laneTimer = LaneTurns.NEVER;

    Node(int index, ConsumerSettings settings) {
      this.index = index;
      this.settings = settings;
      this.scheduler =
          new DeliveryScheduler(
              settings,
              SOURCE,
              limits,
              name -> owners[SOURCE.partitionOf(name)] == index,
              SimulatedMesh.this::now,
              new RetryBackoff(clock, random),
              new Tenures(random.nextLong(), SOURCE.partitions(), partition -> 0));
    }

    private void after(long millis, Runnable action) {
      time.after(
          millis * 1_000_000,
          () -> {
            if (nodes[index].equals(this)) {
              action.run();
              poll();
            }
          });
    }

    private void poll() {
      scheduler.poll().forEach(this::start);
      long wake = scheduler.lanes().turns.nextWake();
      if (wake < laneTimer && wake < now() + 100) {
        laneTimer = wake;
        after(wake - now(), () -> laneTimer = LaneTurns.NEVER);
      }
    }

    private void start(Task task) {
      LaneClaims lanes = scheduler.lanes();
      if (task instanceof Task.Deliver deliver) {
        after(
            deliver.inLane() == null ? 0 : deliver.inLane().startAt().toEpochMilli() - now(),
            () -> deliver(deliver));
      } else if (task instanceof Task.Send send) {
        nudge(send.lanes(), send.keys());
      } else if (task instanceof Task.Read read) {
        reads++;
        query(
            () -> {
              var page = database.pending.events(read.key(), read.after(), read.limit());
              return () -> scheduler.onRead(read, page);
            },
            () -> scheduler.onReadFailed(read, null));
      } else if (task instanceof Task.ReadClaimed read) {
        query(
            () -> {
              var page = database.pending.events(read.key(), EventPosition.START, 1);
              return () -> lanes.attempts.onRead(read.attempt(), page, now());
            },
            () -> lanes.attempts.onReadFailed(read.attempt(), null));
      } else if (task instanceof Task.ForLanes statement) {
        query(
            () -> {
              Consumer<LaneClaims> report =
                  new LaneQueries(database, CONSUMER, settings, clock).run(statement);
              return () -> report.accept(lanes);
            },
            () -> lanes.onFailed(statement));
      } else if (task instanceof Task.Serial serial) {
        query(() -> run(serial, scheduler.serial()), () -> scheduler.serial().onFailed(serial));
      }
    }

    /** Runs a query, and reports its result later. A failed query may have taken effect. */
    private void query(Supplier<Runnable> query, Runnable failed) {
      boolean fails = random.nextDouble() < databaseFailures;
      after(
          1,
          () -> {
            Runnable succeeded = fails && random.nextBoolean() ? failed : query.get();
            after(random.nextInt(2), fails ? failed : succeeded);
          });
    }

    private Runnable run(Task.Serial task, SerialTasks receiver) {
      if (task instanceof Task.Acknowledge acknowledge) {
        acknowledge.acknowledgements().forEach(database::acknowledge);
        return () -> receiver.onAcknowledged(acknowledge);
      }
      if (task instanceof Task.Assign assign) {
        database.assign(CONSUMER, assign.assignments());
        return () -> receiver.onAssigned(assign);
      }
      if (task instanceof Task.LookUp lookUp) {
        Map<String, PendingKey> found = database.pending.firstPending(lookUp.keys());
        found.replaceAll((key, pending) -> database.withLane(pending));
        return () -> receiver.onLookedUp(lookUp, found);
      }
      if (task instanceof Task.Park park) {
        park.failures().forEach(database.pending::recordFailure);
        return () -> receiver.onParked(park);
      }
      if (task instanceof Task.Probe probe) {
        BitSet found = database.pending.pendingPartitions(probe.partitions());
        return () -> receiver.onProbed(probe, found);
      }
      Task.Scan scan = (Task.Scan) task;
      var page =
          settings.lanes().limits().isPresent()
              ? database.scan(
                  CONSUMER,
                  scan.partition(),
                  scan.afterKey(),
                  scan.limit(),
                  settings.supersedable())
              : scan.pageOf(
                  database
                      .pending
                      .pendingKeys(scan.partition(), scan.afterKey(), scan.limit())
                      .stream()
                      .map(database::withLane)
                      .toList());
      return () -> receiver.onScanned(scan, page);
    }

    private void deliver(Task.Deliver task) {
      DecodedEvents events = decode(task);
      String lane = task.inLane() == null ? events.lane() : null;
      if (lane != null) {
        scheduler.onLaneNeeded(task, lane);
        return;
      }
      check(task.events().get(0).sequenceNumber() <= handled(task.key()) + 1, "skipped event");
      inFlight.add(task);
      if (canceled.test(task.key()) || task.isReview() || events.failure() != null) {
        after(1, () -> finish(task, canceled.test(task.key())));
        return;
      }
      if (task.inLane() != null) {
        check(runningKeys.put(task.key(), task) == null, "concurrent attempts of a key");
        maxRunning.merge(
            laneOf(task.key()), running.merge(laneOf(task.key()), 1, Integer::sum), Math::max);
      }
      starts(laneOf(task.key())).add(new Start(now(), task));
      long millis = duration.applyAsLong(task);
      if (millis < BLOCK) {
        after(Math.max(0, millis), () -> finish(task, millis != FAIL));
      }
    }

    private DecodedEvents decode(Task.Deliver task) {
      return new DecodedEvents(task, event -> List.of(event.payload().get()), settings.lanes());
    }

    private void timeOut(Task.Deliver task) {
      if (duration.applyAsLong(task) == BLOCK) {
        scheduler.lanes().attempts.setBlocked(task.id(), true, now());
        after(
            settings.timeout().toMillis(),
            () -> scheduler.lanes().attempts.setBlocked(task.id(), false, now()));
      }
      finish(task, false);
    }

    private void finish(Task.Deliver task, boolean succeeded) {
      inFlight.removeIf(each -> each.id() == task.id());
      leave(task);
      if (succeeded) {
        handled.merge(task.key(), task.events().get(0).sequenceNumber(), Math::max);
      }
      AttemptFailure failure =
          succeeded ? null : new AttemptFailure("failed", RetryState.UNKNOWN, Duration.ZERO);
      if (task.inLane() == null) {
        check(scheduler.onDelivered(task, failure), "ignored");
      } else {
        scheduler.lanes().attempts.onDelivered(task, failure, decode(task).keepsLane(), now());
      }
    }
  }
}
