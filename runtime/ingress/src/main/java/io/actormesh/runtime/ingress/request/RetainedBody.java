package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import org.apache.pekko.util.ByteString;

/**
 * The charge for a body that the application's code reads. The ingress cannot know what that code
 * retains. It assumes that a body of up to {@code max-body} bytes is read whole and decoded, and
 * that a longer one is streamed. Thread-safe.
 *
 * <p>The declared length is charged before the code starts, because the client cannot safely retry
 * a request that is rejected later.
 */
public final class RetainedBody {

  /** The heap per byte of JSON that is charged in advance. It covers one value per 12 bytes. */
  private static final int EXPECTED_VALUE_OVERHEAD = 4;

  private final BodyReservation reservation;
  private final int maxBody;
  private final long declaredBytes;
  private final boolean json;
  private final long formOverhead;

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

  /**
   * Charges a chunk of the body.
   *
   * @throws InvalidRequestException if the memory budget is exhausted
   */
  public synchronized void onChunk(ByteString chunk) {
    if (receivedBytes > maxBody) {
      return;
    }
    receivedBytes += chunk.size();
    chunkOverhead += BodyCollector.BYTES_PER_CHUNK;
    if (json && declaredBytes <= maxBody) {
      valueOverhead += BodyReservation.valueOverhead(chunk.asByteBuffer());
    }
    charge();
  }

  /**
   * Charges the part of a form that stays in memory.
   *
   * @throws InvalidRequestException if the memory budget is exhausted
   */
  public synchronized void onFields(long bytes) {
    fieldBytes = bytes;
    charge();
  }

  /** Keeps the body charged, even after the response, until the returned task has run once. */
  public Runnable hold() {
    return reservation.hold();
  }

  synchronized void charge() {
    long length = Math.max(declaredBytes, receivedBytes);
    long values = json ? Math.max(valueOverhead, EXPECTED_VALUE_OVERHEAD * declaredBytes) : 0;
    long decoded =
        length <= maxBody
            ? BodyReservation.COPIES * length + values
            : Math.max(maxBody, BodyReservation.COPIES * fieldBytes);
    // A body of tiny chunks is larger before it is decoded.
    long chunks = Math.min(receivedBytes, maxBody) + chunkOverhead;
    if (!reservation.tryResize(Math.max(decoded + formOverhead, chunks))) {
      throw new InvalidRequestException(reservation.exhausted());
    }
  }
}
