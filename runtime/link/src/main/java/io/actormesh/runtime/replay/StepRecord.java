package io.actormesh.runtime.replay;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.util.ByteString;

/**
 * The progress of a named step over all deliveries of its event. The binary form is stored.
 *
 * @param attempts the number of calls that were allowed to start
 * @param mayHaveRun whether a call without a reply may have taken effect
 * @param complete whether no delivery can have made the call without this record
 * @param call the hash that identifies the answered call in the error of a delivery
 * @param failures the number of failed deliveries before the answer. In an open record, these two
 *     numbers hold {@link #notBefore} instead, which older releases ignore
 * @param payload the encoded reply, or the text of the rejection or of the last failure
 */
public record StepRecord(
    State state,
    int attempts,
    boolean mayHaveRun,
    boolean complete,
    int call,
    int failures,
    ByteString payload) {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 16;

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
    return new StepRecord(State.OPEN, 0, false, complete, 0, 0, ByteString.emptyByteString());
  }

  /** Returns the record after one more call that has no reply. */
  public StepRecord afterAttempt(boolean mayHaveStarted, String failure) {
    return new StepRecord(
        State.OPEN,
        attempts + 1,
        mayHaveRun || mayHaveStarted,
        complete,
        0,
        0,
        ByteString.fromString(failure));
  }

  /** Returns the record after one more call that has a reply or a rejection. */
  public StepRecord afterAnswer(
      State answer, int answeredCall, int failedDeliveries, ByteString content) {
    return new StepRecord(
        answer, attempts + 1, mayHaveRun, complete, answeredCall, failedDeliveries, content);
  }

  /** Returns a copy of an open record whose next attempt must not start before the given time. */
  public StepRecord waitingUntil(Instant time) {
    long millis = time.plusNanos(999_999).toEpochMilli();
    return new StepRecord(
        State.OPEN,
        attempts,
        mayHaveRun,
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
    return new StepRecord(
        State.ABANDONED, attempts, mayHaveRun || !complete, complete, 0, 0, payload);
  }

  public ByteString toBytes() {
    ByteBuffer out =
        ByteBuffer.allocate(HEADER_BYTES)
            .put(FORMAT)
            .put((byte) STATES.indexOf(state))
            .putInt(attempts);
    out.put((byte) (mayHaveRun ? 1 : 0))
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
    return new StepRecord(
        STATES.get(in.get()),
        in.getInt(),
        in.get() != 0,
        in.get() != 0,
        in.getInt(),
        in.getInt(),
        bytes.drop(HEADER_BYTES));
  }
}
