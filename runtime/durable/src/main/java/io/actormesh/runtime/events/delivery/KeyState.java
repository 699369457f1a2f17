package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.StoredEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a key that is in memory. A key stays in memory until its acknowledgement or
 * failure is stored, so that no query can report an event that was already handled. Not
 * thread-safe.
 */
final class KeyState {

  /** The next step of a key. */
  enum Step {
    /** The buffered events are the lowest pending ones, and can be delivered. */
    DELIVER,
    /** Pending events must be read from the database. */
    READ,
    /** The lowest pending event is unknown. */
    LOOK_UP,
    /** The failure must be stored. */
    PARK,
    /** The first event must be added to its lane. */
    ASSIGN,
    /** The handled events must be acknowledged before the key can continue or be removed. */
    AWAIT_ACKNOWLEDGEMENT,
    /** The key can be removed from memory. */
    NONE
  }

  private static final int FIRST_READ_LIMIT = 4;
  private static final int READ_GROWTH = 4;

  final String key;
  final int partition;
  final KeyBuffer buffer;

  /** Whether a task for this key is in flight, other than an acknowledgement. */
  boolean busy;

  /** The kind of retry whose limit of concurrent retries this key counts against, or null. */
  @Nullable RetryKind retrying;

  /** Whether an event has been committed since the start of the last delivery. */
  boolean hasNewCommit;

  /**
   * Whether a commit or a nudge has arrived since the start of the last lookup or assignment. Its
   * events may then follow one that has already left its lane.
   */
  boolean changed;

  /** The lane for which the first event waits, until that is stored. */
  LaneStore.@Nullable Assignment assignment;

  /** Whether the key was erased during the task in flight, whose outcome is then ignored. */
  private boolean erased;

  /** Whether no event is pending between the last handled event and the buffer. */
  private boolean verified;

  /** Whether the database may have pending events that follow the buffer. */
  private boolean more;

  /** The limit of the next read, or 0 if no read is needed. */
  private int readLimit;

  /** The sequence number of a commit that may be appended to the buffer, or 0 if none may. */
  private long appendable;

  /** The sequence number at which the next read is expected to begin. */
  private long nextRead;

  private EventPosition readAfter = EventPosition.START;

  /** The last event of a failed batch. Events up to it are delivered one at a time. */
  private long singleUntil;

  /** The tenure of the latest commit. */
  private long commitTenure;

  /** The first event that is known to have been committed in {@link #commitTenure}. */
  private long firstInTenure = Long.MAX_VALUE;

  private @Nullable Acknowledgement unacknowledged;
  private @Nullable DeliveryFailure earlierFailure;
  private @Nullable DeliveryFailure unstoredFailure;

  KeyState(String key, int partition, KeyBuffer buffer) {
    this.key = key;
    this.partition = partition;
    this.buffer = buffer;
  }

  Step step() {
    if (unstoredFailure == null && !buffer.isEmpty() && verified) {
      return Step.DELIVER;
    }
    if (readLimit > 0) {
      return Step.READ;
    }
    if (unacknowledged != null) {
      return Step.AWAIT_ACKNOWLEDGEMENT;
    }
    if (unstoredFailure != null) {
      return Step.PARK;
    }
    if (assignment != null) {
      return Step.ASSIGN;
    }
    return more || !buffer.isEmpty() ? Step.LOOK_UP : Step.NONE;
  }

  /** Returns whether the key has only waited for its first lookup so far. */
  boolean isUnstarted() {
    return !verified && step() == Step.LOOK_UP;
  }

  /**
   * Prepares a new key for its first commit.
   *
   * @param nothingPending whether it is certain that no earlier event is pending
   */
  void expect(long sequenceNumber, boolean nothingPending) {
    appendable = sequenceNumber;
    verified = nothingPending;
  }

  /** Buffers a commit. Returns false if its events must be read from the database instead. */
  boolean onCommitted(List<StoredEvent> events, long tenure) {
    long first = events.get(0).sequenceNumber();
    firstInTenure = tenure == commitTenure ? Math.min(firstInTenure, first) : first;
    commitTenure = tenure;
    hasNewCommit = true;
    changed = true;
    if (first != appendable || !buffer.offerCommitted(events)) {
      more = true;
      return false;
    }
    // A commit is reported before the key's next write begins, so no event follows it.
    appendable = last(events).sequenceNumber() + 1;
    more = false;
    readLimit = 0;
    return true;
  }

  boolean wasCommittedIn(long tenure, long sequenceNumber) {
    return tenure == commitTenure && sequenceNumber >= firstInTenure;
  }

  /** Handles the report that an event of the key has left its lane, or has failed in it. */
  void onNudged() {
    hasNewCommit = true;
    changed = true;
    more = true;
  }

  /** Discards the buffer, because its first event must wait in a lane. */
  void onLaneNeeded(LaneStore.Assignment needed) {
    hasNewCommit |= buffer.peek(2).size() > 1;
    reset();
    assignment = needed;
  }

  void startLookUp() {
    changed = false;
    verified = false;
    if (buffer.isEmpty()) {
      more = false;
      appendable = 0;
    }
  }

  /** Applies the lowest pending event, or null if the key has none. */
  void onFirstPending(@Nullable PendingKey pending) {
    earlierFailure = pending == null ? null : pending.failure().orElse(null);
    if (pending != null && !buffer.isEmpty() && buffer.firstSequenceNumber() == pending.first()) {
      verified = true;
    } else if (pending != null) {
      reset();
      nextRead = pending.first();
      readLimit = earlierFailure == null ? FIRST_READ_LIMIT : 1;
    } else if (!buffer.isEmpty()) {
      reset();
    }
  }

  Task.Read startRead() {
    boolean retry = earlierFailure != null && readAfter.equals(EventPosition.START);
    Task.Read read = new Task.Read(key, readAfter, readLimit, retry);
    readLimit = 0;
    appendable = 0;
    more = false;
    return read;
  }

  /**
   * Buffers the result of a read. The next read is larger if the events are small.
   *
   * @param maxEvents the maximum number of events in the next read
   * @param maxBytes the intended maximum size of the next read
   */
  void onRead(Task.Read read, List<StoredEvent> page, int maxEvents, long maxBytes) {
    if (page.isEmpty()) {
      return;
    }
    buffer.setRead(page);
    verified = true;
    more = true;
    readAfter = last(page).position();
    nextRead = readAfter.sequenceNumber() + 1;
    appendable = nextRead;
    if (page.size() >= read.limit()) {
      long largest = page.stream().mapToLong(EventBudget::sizeOf).max().orElse(1);
      int grown = Math.min(maxEvents, read.limit() * READ_GROWTH);
      readLimit = (int) Math.max(1, Math.min(grown, maxBytes / largest));
    }
  }

  long nextRead() {
    return nextRead;
  }

  List<StoredEvent> nextBatch(int maxBatch) {
    long first = buffer.firstSequenceNumber();
    return buffer.peek(first <= singleUntil || failures(first) > 0 ? 1 : maxBatch);
  }

  /** Returns the number of failed attempts to deliver an event. */
  int failures(long sequenceNumber) {
    DeliveryFailure failure = earlierFailure;
    return failure != null && failure.sequenceNumber() == sequenceNumber ? failure.attempts() : 0;
  }

  /** Returns the facts that the failed attempts to deliver an event have left. */
  RetryState retryState(long sequenceNumber) {
    DeliveryFailure failure = earlierFailure;
    return failure != null && failure.sequenceNumber() == sequenceNumber
        ? failure.retry()
        : RetryState.INITIAL;
  }

  @Nullable DeliveryFailure earlierFailure() {
    return earlierFailure;
  }

  void onDelivered(List<StoredEvent> batch) {
    buffer.remove(batch.size());
    long first = unacknowledged == null ? batch.get(0).sequenceNumber() : unacknowledged.first();
    unacknowledged = new Acknowledgement(key, first, last(batch).position());
  }

  void onBatchFailed(List<StoredEvent> batch) {
    singleUntil = last(batch).sequenceNumber();
  }

  void onFailed(DeliveryFailure failure) {
    reset();
    unstoredFailure = failure;
  }

  @Nullable DeliveryFailure unstoredFailure() {
    return unstoredFailure;
  }

  @Nullable Acknowledgement unacknowledged() {
    return unacknowledged;
  }

  void onAcknowledged(Acknowledgement stored) {
    Acknowledgement current = unacknowledged;
    if (current != null) {
      unacknowledged =
          current.last().equals(stored.last())
              ? null
              : new Acknowledgement(key, stored.last().sequenceNumber() + 1, current.last());
    }
  }

  /** Discards the buffer, so that the key continues with a lookup. */
  void reset() {
    buffer.clear();
    verified = false;
    more = true;
    readLimit = 0;
    appendable = 0;
    readAfter = EventPosition.START;
  }

  void onErased() {
    reset();
    erased = busy;
    firstInTenure = Long.MAX_VALUE;
    singleUntil = 0;
    unacknowledged = null;
    earlierFailure = null;
    unstoredFailure = null;
    assignment = null;
  }

  /** Ends the task in flight. Returns false if its outcome must be ignored. */
  boolean endTask() {
    boolean valid = !erased;
    busy = false;
    erased = false;
    return valid;
  }

  private static StoredEvent last(List<StoredEvent> events) {
    return events.get(events.size() - 1);
  }
}
