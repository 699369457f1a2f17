package io.actormesh.runtime.replay;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.util.ByteString;

/**
 * The progress of a named step over all deliveries of its event. The binary form is stored.
 *
 * @param attempts the number of calls that count toward a limit
 * @param earlier whether a call without a reply may have taken effect
 * @param inDoubt whether the last call received a rejection that an earlier call may have caused
 * @param complete whether no delivery can have made the call without this record
 * @param call the hash that identifies the answered call in the error of a delivery
 * @param failures the number of failed deliveries before the answer. In an open record, these two
 *     numbers hold {@link #notBefore} instead
 * @param payload the encoded reply, or the text of the rejection or of the last failure
 */
public record StepRecord(
    State state,
    int attempts,
    EarlierAttempts earlier,
    boolean inDoubt,
    boolean complete,
    int call,
    int failures,
    ByteString payload) {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 16;

  // The flags share one byte.
  private static final int STARTED = 1;
  private static final int UNRECORDED = 2;
  private static final int IN_DOUBT = 4;

  /** The states in the order of their stored codes. */
  private static final List<State> STATES =
      List.of(State.OPEN, State.SUCCEEDED, State.REJECTED, State.ABANDONED);

  /** The state of a step. */
  public enum State {
    OPEN,
    SUCCEEDED,
    REJECTED,
    ABANDONED
  }

  /** Returns the record of a step without attempts. */
  public static StepRecord initial(boolean complete) {
    return new StepRecord(
        State.OPEN, 0, EarlierAttempts.NONE, false, complete, 0, 0, ByteString.emptyByteString());
  }

  /** Returns whether a call without a reply may have taken effect. */
  public boolean mayHaveRun() {
    return earlier != EarlierAttempts.NONE;
  }

  /** Returns a copy with other knowledge about the earlier attempts. */
  public StepRecord with(EarlierAttempts known) {
    return new StepRecord(state, attempts, known, false, complete, call, failures, payload);
  }

  /** Returns a copy in which one more call counts toward the limit. */
  public StepRecord counted() {
    return new StepRecord(state, attempts + 1, earlier, inDoubt, complete, call, failures, payload);
  }

  /** Returns the record to store before a call, which remains if the node crashes during it. */
  public StepRecord beforeCall() {
    return open(
        mayHaveRun() ? earlier : EarlierAttempts.UNRECORDED,
        false,
        "The delivery ended before the call.");
  }

  /** Returns the record after a call that has no reply. */
  public StepRecord afterFailure(boolean mayHaveStarted, String failure) {
    return open(mayHaveStarted ? EarlierAttempts.STARTED : earlier, false, failure);
  }

  /** Returns the record after a rejection that an earlier call may have caused. */
  public StepRecord afterDoubtfulRejection(String rejection) {
    return open(EarlierAttempts.STARTED, true, rejection);
  }

  private StepRecord open(EarlierAttempts known, boolean doubt, String text) {
    return new StepRecord(
        State.OPEN, attempts, known, doubt, complete, 0, 0, ByteString.fromString(text));
  }

  /** Returns the record after one more call that has a reply or a rejection. */
  public StepRecord afterAnswer(
      State answer, int answeredCall, int failedDeliveries, ByteString content) {
    return new StepRecord(
        answer, attempts + 1, earlier, false, complete, answeredCall, failedDeliveries, content);
  }

  /** Returns a copy of an open record whose next attempt must not start before the given time. */
  public StepRecord waitingUntil(Instant time) {
    long millis = time.plusNanos(999_999).toEpochMilli();
    return new StepRecord(
        State.OPEN,
        attempts,
        earlier,
        inDoubt,
        complete,
        (int) (millis >>> Integer.SIZE),
        (int) millis,
        payload);
  }

  /** Returns the earliest time of the next attempt. */
  public Instant notBefore() {
    return state == State.OPEN
        ? Instant.ofEpochMilli((long) call << Integer.SIZE | Integer.toUnsignedLong(failures))
        : Instant.EPOCH;
  }

  public StepRecord abandoned() {
    EarlierAttempts known = mayHaveRun() || complete ? earlier : EarlierAttempts.UNRECORDED;
    return new StepRecord(State.ABANDONED, attempts, known, false, complete, 0, 0, payload);
  }

  public ByteString toBytes() {
    ByteBuffer out =
        ByteBuffer.allocate(HEADER_BYTES)
            .put(FORMAT)
            .put((byte) STATES.indexOf(state))
            .putInt(attempts);
    int flags =
        switch (earlier) {
          case NONE -> 0;
          case UNRECORDED -> UNRECORDED;
          case STARTED -> STARTED;
        };
    out.put((byte) (inDoubt ? flags | IN_DOUBT : flags))
        .put((byte) (complete ? 1 : 0))
        .putInt(call)
        .putInt(failures);
    return ByteString.fromArrayUnsafe(out.array()).concat(payload);
  }

  /** Reads the output of {@link #toBytes}. */
  public static StepRecord read(ByteString bytes) {
    ByteBuffer in = bytes.asByteBuffer();
    if (in.remaining() < HEADER_BYTES || in.get() != FORMAT) {
      throw new IllegalStateException(
          "The step was stored in an unknown format (expected: format "
              + FORMAT
              + "). Upgrade this node");
    }
    State state = STATES.get(in.get());
    int attempts = in.getInt();
    int flags = in.get();
    return new StepRecord(
        state,
        attempts,
        flags == 0
            ? EarlierAttempts.NONE
            : flags == UNRECORDED ? EarlierAttempts.UNRECORDED : EarlierAttempts.STARTED,
        (flags & IN_DOUBT) != 0,
        in.get() != 0,
        in.getInt(),
        in.getInt(),
        bytes.drop(HEADER_BYTES));
  }
}
