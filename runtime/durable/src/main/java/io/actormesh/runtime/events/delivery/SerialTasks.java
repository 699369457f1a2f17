package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.events.delivery.KeyState.Step;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.LaneStore.KeyPage;
import io.actormesh.runtime.state.PendingKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects the next {@link Task.Serial} task and applies its outcome. The kinds of tasks take turns,
 * so that none of them starves. Not thread-safe.
 */
final class SerialTasks {
  /** The time for which the database is not used after a failure, in milliseconds. */
  static final long FAILURE_PAUSE = 500;

  /** The maximum number of failures in one task. Each takes a statement. */
  private static final int MAX_PARKED = 16;

  private final KeyTable keys;
  private final PartitionScans scans;
  private final Backlog backlog;
  private final LongSupplier millis;
  private final Consumer<Task> outbox;
  private final List<Supplier<Task.@Nullable Serial>> kinds =
      List.of(this::lookUp, this::acknowledge, this::assign, this::park, this::probe, this::scan);
  private final Set<KeyState> unacknowledged = new LinkedHashSet<>();

  /** The keys of the acknowledgement in flight, except those that have been erased since. */
  private final Set<KeyState> acknowledging = new HashSet<>();

  private int turn;
  private boolean busy;
  private boolean acknowledgementDue;
  private boolean probeDue;
  private long pausedUntil = Long.MIN_VALUE;

  SerialTasks(
      KeyTable keys,
      PartitionScans scans,
      Backlog backlog,
      LongSupplier millis,
      Consumer<Task> outbox) {
    this.outbox = outbox;
    this.keys = keys;
    this.scans = scans;
    this.backlog = backlog;
    this.millis = millis;
  }

  Task.@Nullable Serial next() {
    for (int i = 0; i < kinds.size() && !busy && !isPaused(); i++) {
      turn = (turn + 1) % kinds.size();
      Task.Serial task = kinds.get(turn).get();
      if (task != null) {
        busy = true;
        return task;
      }
    }
    return null;
  }

  void onTick() {
    acknowledgementDue = !unacknowledged.isEmpty();
    probeDue = true;
    if (pausedUntil <= millis.getAsLong()) {
      pausedUntil = Long.MIN_VALUE;
    }
  }

  void pause() {
    pausedUntil = millis.getAsLong() + FAILURE_PAUSE;
  }

  boolean isPaused() {
    return pausedUntil != Long.MIN_VALUE;
  }

  void requestAcknowledgement(KeyState state) {
    unacknowledged.add(state);
  }

  /** Stores a key's acknowledgement without waiting for a tick, because its next event needs it. */
  void expedite(KeyState state) {
    acknowledgementDue |= unacknowledged.contains(state);
  }

  void onErased(KeyState state) {
    unacknowledged.remove(state);
    acknowledging.remove(state);
  }

  /** Acknowledges once per tick or per full page, so that many events share a transaction. */
  private Task.@Nullable Serial acknowledge() {
    if (!acknowledgementDue && unacknowledged.size() < DeliveryLimits.MAX_PAGE) {
      return null;
    }
    List<Acknowledgement> page = new ArrayList<>();
    Iterator<KeyState> all = unacknowledged.iterator();
    while (all.hasNext() && page.size() < DeliveryLimits.MAX_PAGE) {
      KeyState state = all.next();
      all.remove();
      acknowledging.add(state);
      page.add(requireNonNull(state.unacknowledged()));
    }
    acknowledgementDue &= !unacknowledged.isEmpty();
    return page.isEmpty() ? null : new Task.Acknowledge(page);
  }

  void onAcknowledged(Task.Acknowledge task) {
    busy = false;
    for (Acknowledgement stored : task.acknowledgements()) {
      KeyState state = keys.find(stored.key());
      if (state != null && acknowledging.remove(state)) {
        state.onAcknowledged(stored);
        keys.advance(state);
      }
    }
  }

  private Task.@Nullable Serial lookUp() {
    if (keys.waitingFor(Step.LOOK_UP) == 0) {
      return null;
    }
    List<KeyState> page = keys.take(Step.LOOK_UP, DeliveryLimits.MAX_PAGE);
    page.forEach(KeyState::startLookUp);
    return page.isEmpty() ? null : new Task.LookUp(page.stream().map(state -> state.key).toList());
  }

  void onLookedUp(Task.LookUp task, Map<String, PendingKey> found) {
    busy = false;
    for (String key : task.keys()) {
      KeyState state = keys.get(key);
      PendingKey pending = found.get(key);
      if (!state.endTask()) {
        keys.advance(state);
      } else if (pending != null && pending.lane().isPresent()) {
        backlog.onInLane(state);
      } else if (pending != null && pending.failure().isPresent()) {
        backlog.onParked(state, pending, millis.getAsLong());
      } else {
        state.onFirstPending(pending);
        keys.advance(state);
      }
    }
  }

  private Task.@Nullable Serial assign() {
    if (keys.waitingFor(Step.ASSIGN) == 0) {
      return null;
    }
    List<KeyState> page = keys.take(Step.ASSIGN, DeliveryLimits.MAX_PAGE);
    page.forEach(state -> state.changed = false);
    return new Task.Assign(page.stream().map(state -> requireNonNull(state.assignment)).toList());
  }

  void onAssigned(Task.Assign task) {
    busy = false;
    for (Assignment stored : task.assignments()) {
      KeyState state = keys.get(stored.key());
      state.assignment = null;
      if (state.endTask()) {
        backlog.onInLane(state);
      } else {
        keys.advance(state);
      }
    }
    outbox.accept(
        new Task.Send(
            task.assignments().stream().map(Assignment::lane).distinct().toList(), List.of()));
  }

  private Task.@Nullable Serial park() {
    if (keys.waitingFor(Step.PARK) == 0) {
      return null;
    }
    Map<String, DeliveryFailure> failures = new LinkedHashMap<>();
    for (KeyState state : keys.take(Step.PARK, MAX_PARKED)) {
      failures.put(state.key, requireNonNull(state.unstoredFailure()));
    }
    return new Task.Park(failures);
  }

  void onParked(Task.Park task) {
    busy = false;
    task.failures()
        .forEach(
            (key, failure) -> {
              KeyState state = keys.get(key);
              if (state.endTask()) {
                backlog.park(state, failure, millis.getAsLong());
              } else {
                keys.advance(state);
              }
            });
  }

  private Task.@Nullable Serial probe() {
    boolean due = probeDue;
    probeDue = false;
    return due ? scans.nextProbe(millis.getAsLong()) : null;
  }

  void onProbed(Task.Probe task, BitSet pending) {
    busy = false;
    scans.onProbed(task, pending, millis.getAsLong());
  }

  private Task.@Nullable Serial scan() {
    return backlog.nextScan(millis.getAsLong());
  }

  void onScanned(Task.Scan task, KeyPage page) {
    busy = false;
    backlog.onScanned(task, page, millis.getAsLong());
  }

  /** Handles a failure of the database. The work is repeated after a pause. */
  void onFailed(Task.Serial task) {
    busy = false;
    pause();
    if (task instanceof Task.Acknowledge) {
      unacknowledged.addAll(acknowledging);
      acknowledging.clear();
    } else if (task instanceof Task.LookUp lookUp) {
      lookUp.keys().forEach(this::repeat);
    } else if (task instanceof Task.Park park) {
      park.failures().keySet().forEach(this::repeat);
    } else if (task instanceof Task.Assign assign) {
      assign.assignments().forEach(each -> repeat(each.key()));
    } else if (task instanceof Task.Probe probe) {
      probe.partitions().stream().forEach(each -> scans.abort(each, millis.getAsLong()));
    } else if (task instanceof Task.Scan scan) {
      scans.continueAfter(scan.partition(), scan.afterKey());
    }
  }

  private void repeat(String key) {
    KeyState state = keys.get(key);
    var unusedValid = state.endTask();
    state.reset();
    keys.advance(state);
  }
}
