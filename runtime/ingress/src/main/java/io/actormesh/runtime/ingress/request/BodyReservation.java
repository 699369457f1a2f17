package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.MemoryBudget.Ceiling;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The memory that one request has reserved from the memory budget for request bodies. Thread-safe.
 */
public final class BodyReservation {

  /**
   * The estimated heap size of a request while its body is being read, excluding the headers and
   * the body itself.
   */
  private static final int READER_BYTES = 8 * 1024;

  /**
   * The size in bytes up to which a body may use the entire memory budget. Larger bodies may use
   * only part of the budget, which leaves room for small requests.
   */
  private static final int SMALL_BYTES = 64 * 1024;

  /**
   * The worst-case heap size of a decoded JSON value: an object header, a reference and a short
   * string.
   */
  private static final int BYTES_PER_VALUE = 48;

  /** The worst-case heap size of a small JSON array or object: a hash set or map with its table. */
  private static final int BYTES_PER_CONTAINER = 192;

  /**
   * The number of copies of a body in memory: the raw bytes, the UTF-16 text and the encoded
   * message.
   */
  static final int COPIES = 3;

  private final MemoryBudget budget;
  private final long overhead;
  private final Claimant claimant;
  private @Nullable Share share;
  private long reserved;
  private boolean closed;
  private int holders;

  BodyReservation(MemoryBudget budget, RequestHead head, Claimant claimant) {
    this.claimant = claimant;
    this.budget = budget;
    this.overhead = READER_BYTES + 2L * head.bytes();
  }

  /**
   * Estimates the heap size of a JSON body after decoding. The estimate includes an overhead per
   * JSON value, because a decoded list of short values is more than ten times as large as its text.
   */
  static long decodedSize(byte[] json) {
    return (long) COPIES * json.length + valueOverhead(ByteBuffer.wrap(json));
  }

  /** Estimates the heap size of the values in a piece of JSON, excluding their text. */
  static long valueOverhead(ByteBuffer json) {
    long bytes = 0;
    for (int i = json.position(); i < json.limit(); i++) {
      byte b = json.get(i);
      if (b == ',') {
        bytes += BYTES_PER_VALUE;
      } else if (b == '{' || b == '[') {
        bytes += BYTES_PER_CONTAINER;
      }
    }
    return bytes;
  }

  /**
   * Reserves the memory needed to start reading a body, and returns whether that succeeded.
   *
   * @param declaredLength the declared length of the body, or 0 if it is unknown
   */
  public boolean tryStartReading(long declaredLength) {
    return resize(overhead, declaredLength > SMALL_BYTES ? Ceiling.HALF : Ceiling.FULL);
  }

  /** Reserves the memory for reading and discarding the body of a rejected request. */
  boolean tryStartDiscarding() {
    return resize(overhead, Ceiling.LARGE);
  }

  /**
   * Resizes the reservation to fit a body of the given size, and returns whether that succeeded.
   * Shrinking always succeeds unless the reservation has been closed.
   */
  public boolean tryResize(long bodyBytes) {
    return resize(overhead + bodyBytes, bodyBytes > SMALL_BYTES ? Ceiling.LARGE : Ceiling.FULL);
  }

  private synchronized boolean resize(long total, Ceiling ceiling) {
    if (closed) {
      return false;
    }
    if (total <= reserved) {
      requireNonNull(share).release(reserved - total);
    } else {
      Share grown = budget.tryReserve(claimant, total - reserved, reserved, ceiling);
      if (grown == null) {
        return false;
      }
      if (share != null) {
        share.moveTo(grown, reserved);
      }
      share = grown;
    }
    reserved = total;
    return true;
  }

  /** Adds to the reservation, and returns whether that succeeded. */
  synchronized boolean tryGrow(long bytes) {
    return tryResize(Math.max(0, reserved - overhead) + bytes);
  }

  /** Keeps the memory reserved, even after {@link #close}, until the returned task has run once. */
  synchronized Runnable hold() {
    holders++;
    return this::endHold;
  }

  private synchronized void endHold() {
    holders--;
    releaseIfUnused();
  }

  synchronized void close() {
    closed = true;
    releaseIfUnused();
  }

  private void releaseIfUnused() {
    if (closed && holders == 0 && share != null) {
      share.release(reserved);
      share = null;
      reserved = 0;
    }
  }

  /**
   * Returns the problem to report to a client whose request body does not fit in the memory budget.
   */
  public ProblemDetails exhausted() {
    return ProblemDetails.of(
            FailureCode.INGRESS_LIMIT,
            "The bodies of concurrent requests have exhausted the node's memory budget of "
                + budget.limit()
                + " bytes"
                + budget.reportRejection()
                + ".")
        .withLimit("memory." + budget.name(), budget.limit());
  }
}
