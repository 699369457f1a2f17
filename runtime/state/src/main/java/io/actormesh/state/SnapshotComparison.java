package io.actormesh.state;

import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.state.journal.SnapshotTable.Row;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * A replay that compares its state with each snapshot that a recovery could use. It holds one
 * state, one snapshot and one page of events, and no connection while it folds.
 *
 * <p>The entity keeps running. Its events never change, unless an erasure restarts the sequence
 * numbers, which the replay detects by the writer of the first event.
 */
final class SnapshotComparison<S> implements StoredSnapshots.Comparison {

  private static final int PAGE_EVENTS = 500;

  /** The cost of a query, in events. */
  private static final int QUERY_COST = 50;

  private final JdbcSnapshots store;
  private final EntityFunctions<S> functions;
  private final String key;
  private final String id;
  private final Scope scope;
  private final List<Long> wrong = new ArrayList<>();

  /** The latest snapshot at the start, or 0 before it. A busy entity keeps saving later ones. */
  private long end;

  private String firstWriter = "";
  private long lastRead;
  private @Nullable SelectedSnapshot pending;
  private @Nullable S state;
  private long folded;
  private String difference = "";
  private boolean latestIsWrong;
  private boolean repeatable = true;

  /** Whether {@link #pending} holds the result of the first replay, instead of a snapshot. */
  private boolean repeating;

  private @Nullable String obstacle;
  private @Nullable Verdict verdict;

  SnapshotComparison(JdbcSnapshots store, EntityFunctions<S> functions, String key, Scope scope) {
    this.store = store;
    this.scope = scope;
    this.functions = functions;
    this.key = key;
    this.id = functions.idPrefix() + key;
  }

  @Override
  public Optional<Verdict> verdict() {
    return Optional.ofNullable(verdict);
  }

  @Override
  public long advance() {
    if (end == 0) {
      firstWriter = readFirstWriter();
      end = store.latest(id);
    }
    if (obstacle == null && pending != null) {
      return QUERY_COST + replayTo(pending);
    }
    Optional<Row> row =
        obstacle == null && lastRead < end ? store.snapshotAfter(id, lastRead) : Optional.empty();
    if (row.isEmpty()) {
      verdict = conclude();
      return QUERY_COST;
    }
    lastRead = row.get().sequenceNumber();
    try {
      pending = store.folds.readIfCurrent(row.get(), functions).orElse(null);
    } catch (Throwable failure) {
      obstacle = "Reading snapshot " + lastRead + " threw " + failure.getClass().getName();
    }
    return QUERY_COST + cost(row.get().state());
  }

  private String readFirstWriter() {
    return store.events(id, 1, Long.MAX_VALUE, 1).stream()
        .map(first -> first.writer() + " " + first.timestamp() + " " + first.event().serializer())
        .findFirst()
        .orElse("");
  }

  private long replayTo(SelectedSnapshot snapshot) {
    long target = snapshot.metadata().sequenceNr();
    List<JournalRow> page = store.events(id, folded + 1, target, PAGE_EVENTS);
    if (page.isEmpty() && store.deletionFollows(id, folded)) {
      // The snapshot precedes a deletion, and is about to be erased like its events.
      pending = null;
      repeating = false;
      latestIsWrong = false;
      return 0;
    }
    try {
      obstacle = fold(page);
      if (obstacle == null && folded == target && state != null) {
        compare(state, snapshot);
      }
    } catch (Throwable failure) {
      // The message of an application's exception can contain its data.
      Throwable thrown = failure.getCause() instanceof Error error ? error : failure;
      obstacle = "The replay threw " + thrown.getClass().getName() + " after event " + folded;
    }
    return page.stream().mapToLong(row -> cost(row.event())).sum();
  }

  /** Folds a page, and returns the reason why the replay cannot continue, or null. */
  private @Nullable String fold(List<JournalRow> page) {
    int deletion = JournalRow.lastDeletion(page);
    if (deletion >= 0) {
      state = null;
      folded = page.get(deletion).sequenceNumber();
    }
    S next = state == null ? functions.startReplay(key) : state;
    for (JournalRow row : page.subList(deletion + 1, page.size())) {
      if (row.sequenceNumber() != folded + 1) {
        return missingEvent();
      }
      Drift drift = new Drift();
      Object stored;
      try {
        stored = row.event().read(store.serialization, drift);
      } catch (Exception unreadable) {
        String loss = drift.findLoss().orElse(null);
        if (loss == null) {
          throw unreadable;
        }
        return "Event " + (folded + 1) + " cannot be read, because " + loss;
      }
      if (drift.hasUnknownFields()) {
        return "This release ignores " + drift.ignoredFields().get(0) + " in event " + (folded + 1);
      }
      for (Object event : store.database.fromJournal(stored, row.adapterManifest())) {
        next = functions.replay(next, event);
      }
      folded++;
    }
    state = next;
    return page.isEmpty() ? missingEvent() : null;
  }

  private String missingEvent() {
    return "Event "
        + (folded + 1)
        + " has been deleted, so a snapshot is the only copy of the state";
  }

  private void compare(S replayed, SelectedSnapshot snapshot) {
    Optional<String> path =
        StateComparison.difference(functions.layouts(), replayed, snapshot.snapshot(), scope);
    pending = null;
    if (repeating) {
      repeating = false;
      repeatable = path.isEmpty();
      difference += repeatable ? "" : ". Two replays differ too, so the fold is not deterministic";
      return;
    }
    latestIsWrong = path.isPresent();
    if (path.isEmpty()) {
      return;
    }
    wrong.add(folded);
    if (wrong.size() == 1) {
      difference = "Snapshot " + folded + " differs from its events: " + path.get();
      // A second replay shows whether the fold is deterministic.
      pending = new SelectedSnapshot(snapshot.metadata(), replayed);
      repeating = true;
      state = null;
      folded = 0;
    }
  }

  private Verdict conclude() {
    if (obstacle == null && wrong.isEmpty()) {
      return Verdict.of(id, folded == 0 ? Outcome.NO_SNAPSHOT : Outcome.EQUAL, "");
    }
    if (!readFirstWriter().equals(firstWriter)) {
      return Verdict.of(id, Outcome.NO_SNAPSHOT, "");
    }
    // Without a complete replay, a later snapshot may be the only way to recover.
    return obstacle == null
        ? new Verdict(
            id, Outcome.DIFFERENT, List.copyOf(wrong), difference, latestIsWrong, repeatable)
        : Verdict.of(id, Outcome.UNVERIFIABLE, obstacle);
  }

  private static long cost(Value value) {
    return 1L + value.bytes().length / 1024;
  }
}
