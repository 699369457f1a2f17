package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.MemoryBudget.Ceiling;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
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
   * The number of copies of a body in memory: the raw bytes, the UTF-16 text and the encoded
   * message.
   */
  static final int COPIES = 3;

  private final MemoryBudget budget;
  private final long overhead;
  private final Claimant claimant;
  private @Nullable Share share;
  private long reserved;
  private long valueBytes;
  private boolean closed;
  private int holders;

  BodyReservation(MemoryBudget budget, RequestHead head, Claimant claimant) {
    this.claimant = claimant;
    this.budget = budget;
    this.overhead = READER_BYTES + 2L * head.bytes();
  }

  /**
   * Reserves the memory needed to start reading a body, and returns whether that succeeded.
   *
   * @param declaredLength the declared length of the body, or 0 if it is unknown
   */
  public boolean tryStartReading(long declaredLength) {
    return resize(overhead, declaredLength > SMALL_BYTES ? Ceiling.HALF : Ceiling.FULL, false);
  }

  /** Reserves the memory for reading and discarding the body of a rejected request. */
  boolean tryStartDiscarding() {
    return resize(overhead, Ceiling.LARGE, false);
  }

  /**
   * Resizes the reservation to fit a body of the given size, and returns whether that succeeded.
   * Shrinking always succeeds unless the reservation has been closed.
   */
  public synchronized boolean tryResize(long bodyBytes) {
    return resize(overhead + bodyBytes + valueBytes, ceiling(bodyBytes + valueBytes), false);
  }

  /**
   * Reserves the first part of a body that may grow, and leaves room for started ones to finish.
   */
  boolean tryStartGrowing(long bodyBytes) {
    return resize(overhead + bodyBytes, Ceiling.HALF, false);
  }

  /** Resizes the reservation for a request that can no longer be rejected, and waits instead. */
  boolean tryResizeOrOverdraw(long bodyBytes) {
    return resize(overhead + bodyBytes, ceiling(bodyBytes), true);
  }

  private static Ceiling ceiling(long bodyBytes) {
    return bodyBytes > SMALL_BYTES ? Ceiling.LARGE : Ceiling.FULL;
  }

  private synchronized boolean resize(long total, Ceiling ceiling, boolean mayOverdraw) {
    if (closed) {
      return false;
    }
    if (total <= reserved) {
      requireNonNull(share).release(reserved - total);
      if (total < reserved) {
        budget.endOverdraft(claimant);
      }
    } else {
      Share grown =
          mayOverdraw
              ? budget.tryReserveOrOverdraw(claimant, total - reserved, reserved, ceiling)
              : budget.tryReserve(claimant, total - reserved, reserved, ceiling);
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

  /**
   * Sets the estimated size of the decoded JSON values, which is charged in addition to the body.
   *
   * @throws InvalidRequestException if the values can never fit, or the budget is exhausted
   */
  synchronized void reserveValues(long bytes) {
    if (bytes > budget.limit()) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.BODY_TOO_LARGE,
                  "The JSON in the request has too many values. Decoding them needs about "
                      + bytes
                      + " bytes, but the node's memory budget is "
                      + budget.limit()
                      + " bytes.")
              .withFix("Send fewer values per request, or give the node a larger heap.")
              .withLimit("memory." + budget.name(), budget.limit()));
    }
    long body = Math.max(0, reserved - overhead - valueBytes);
    if (!resize(overhead + body + bytes, ceiling(body + bytes), false)) {
      throw new InvalidRequestException(exhausted());
    }
    valueBytes = bytes;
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
      budget.endOverdraft(claimant);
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
