package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import org.apache.pekko.util.ByteString;

/**
 * The charge for a body that the application's code reads. The ingress cannot know what that code
 * retains. It assumes that a body of up to {@code max-body} bytes is read whole and decoded, and
 * that a longer one is streamed. Thread-safe.
 *
 * <p>The declared length is charged before the code starts, because the client cannot safely retry
 * a request that is rejected later. A body that needs more memory afterward waits for it.
 */
public final class RetainedBody {

  static final long UNKNOWN_LENGTH = -1;

  /**
   * The length that is charged in advance if none is declared. A longer body is charged as {@code
   * max-body} in one step, so that bodies wait while they hold little memory.
   */
  private static final int INITIAL_BYTES = 16 * 1024;

  /** The heap per byte of JSON that is charged in advance. It covers one value per 12 bytes. */
  private static final int EXPECTED_VALUE_OVERHEAD = 4;

  private final BodyReservation reservation;
  private final int maxBody;
  private final JsonValueSize valueSize = new JsonValueSize();
  private final boolean json;
  private final long formOverhead;

  private long declaredBytes;
  private long receivedBytes;
  private long chunkOverhead;
  private long valueOverhead;
  private long fieldBytes;

  RetainedBody(
      BodyReservation reservation,
      int maxBody,
      long declaredBytes,
      boolean json,
      long formOverhead) {
    this.reservation = reservation;
    this.maxBody = maxBody;
    this.declaredBytes = declaredBytes;
    this.json = json;
    this.formOverhead = formOverhead;
  }

  /** Records a chunk, which must not be passed on until {@link #tryCharge} succeeds. */
  public synchronized void onChunk(ByteString chunk) {
    if (receivedBytes > maxBody) {
      return;
    }
    receivedBytes += chunk.size();
    chunkOverhead += BodyCollector.BYTES_PER_CHUNK;
    if (json && declaredBytes <= maxBody) {
      valueOverhead = valueSize.add(chunk.toArrayUnsafe());
    }
  }

  /** Charges the part of a form that stays in memory. If that fails, the next chunk waits. */
  public synchronized void onFields(long bytes) {
    fieldBytes = bytes;
    var unused = tryCharge();
  }

  /** Releases the memory that was reserved for more bytes than the body has. */
  public synchronized void onEnd() {
    if (declaredBytes == UNKNOWN_LENGTH) {
      declaredBytes = receivedBytes;
      var unused = tryCharge();
    }
  }

  /** Charges what has been recorded, and returns false if the reader has to wait for memory. */
  public synchronized boolean tryCharge() {
    return reservation.tryResizeOrOverdraw(size());
  }

  /** Returns the problem of a body for which no memory has become available. */
  public ProblemDetails exhausted() {
    return reservation.exhausted();
  }

  /** Keeps the body charged, even after the response, until the returned task has run once. */
  public Runnable hold() {
    return reservation.hold();
  }

  /**
   * Charges the body before the application's code starts.
   *
   * @throws InvalidRequestException if the memory budget is exhausted
   */
  synchronized void reserve() {
    boolean reserved =
        declaredBytes == UNKNOWN_LENGTH
            ? reservation.tryStartGrowing(size())
            : reservation.tryResize(size());
    if (!reserved) {
      throw new InvalidRequestException(exhausted());
    }
  }

  private long size() {
    long expected =
        declaredBytes != UNKNOWN_LENGTH
            ? declaredBytes
            : receivedBytes > INITIAL_BYTES ? maxBody : Math.min(INITIAL_BYTES, maxBody);
    long length = Math.max(expected, receivedBytes);
    long values = json ? Math.max(valueOverhead, EXPECTED_VALUE_OVERHEAD * expected) : 0;
    long decoded =
        length <= maxBody
            ? BodyReservation.COPIES * length + values
            : Math.max(maxBody, BodyReservation.COPIES * fieldBytes);
    // A body of tiny chunks is larger before it is decoded.
    long chunks = Math.min(receivedBytes, maxBody) + chunkOverhead;
    return Math.max(decoded + formOverhead, chunks);
  }
}
