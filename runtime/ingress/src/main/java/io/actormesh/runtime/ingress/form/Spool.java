package io.actormesh.runtime.ingress.form;

import io.actormesh.runtime.config.SpoolSettings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.SpoolStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory and the disk budget for the uploaded files of all requests. Thread-safe.
 *
 * <p>An upload takes its space as its bytes arrive, whatever length it declares. The upload that
 * reaches the limit is rejected and returns its space in the same step, so the others continue.
 * Space is available again as soon as a request ends.
 */
public final class Spool {
  private static final Logger LOG = LoggerFactory.getLogger(Spool.class);
  private static final String MAX_SIZE = "ingress.spool.max-size";

  private final Path directory;
  private final long maxBytes;
  private final Executor blocking;
  private final LongAdder rejections = new LongAdder();
  private final AtomicBoolean failing = new AtomicBoolean();

  /** Changes only under this object's monitor, which is never held during a file operation. */
  private volatile long used;

  /**
   * Creates a spool without accessing the disk.
   *
   * @param blocking the executor for all file operations
   */
  public Spool(SpoolSettings settings, Executor blocking) {
    this.directory = settings.directory();
    this.maxBytes = settings.maxBytes();
    this.blocking = blocking;
  }

  /** Returns the file for one request, which the caller must close. It is created when needed. */
  public SpoolFile newFile() {
    return new SpoolFile(this, blocking);
  }

  /** Rejects a request before it is read if the given part of it does not fit at present. */
  public void checkRoom(long bytes) {
    if (bytes > maxBytes - used) {
      throw full(bytes);
    }
  }

  /**
   * The share of the budget that one request holds. It grows as bytes arrive, because a slow client
   * could otherwise hold the whole budget by declaring a length.
   */
  final class Reservation {
    private long held;
    private boolean released;

    /**
     * Reserves more space, or rejects the request. A rejection releases the reservation in the same
     * atomic step, so that no other upload is rejected for the space of one that has failed.
     *
     * @param keepIfRejected whether the request still needs its earlier bytes after a rejection
     */
    void grow(long bytes, boolean keepIfRejected) {
      synchronized (Spool.this) {
        if (released) {
          throw requestEnded();
        }
        long needed = held + bytes;
        if (bytes > maxBytes - used) {
          if (!keepIfRejected) {
            release();
          }
          throw full(needed);
        }
        held = needed;
        used += bytes;
      }
    }

    void release() {
      synchronized (Spool.this) {
        used -= held;
        held = 0;
        released = true;
      }
    }
  }

  static InvalidRequestException requestEnded() {
    return new InvalidRequestException(
        ProblemDetails.of(FailureCode.CANCELLED, "The request has ended."));
  }

  private InvalidRequestException full(long needed) {
    rejections.increment();
    String budget = " the node's disk budget of " + maxBytes + " bytes. ";
    ProblemDetails problem =
        needed > maxBytes
            ? ProblemDetails.of(
                FailureCode.BODY_TOO_LARGE,
                "The upload exceeds" + budget + "Raise actormesh." + MAX_SIZE + ".")
            : ProblemDetails.of(
                FailureCode.INGRESS_LIMIT,
                "Concurrent uploads have exhausted"
                    + budget
                    + "Retry later, or raise actormesh."
                    + MAX_SIZE
                    + ".");
    return new InvalidRequestException(problem.withLimit(MAX_SIZE, maxBytes));
  }

  /** Creates an empty file with a random name. On POSIX systems, only this user can access it. */
  Path createFile() throws IOException {
    return Files.createTempFile(directory, "actormesh-upload-", null);
  }

  void onSuccess() {
    failing.set(false);
  }

  /** Logs the first of consecutive disk failures, and returns the rejection of the request. */
  InvalidRequestException onFailure(Exception failure) {
    rejections.increment();
    if (failing.compareAndSet(false, true)) {
      LOG.warn(
          "Cannot spool uploads in {}: {}. Set actormesh.ingress.spool.directory to a writable"
              + " directory with {} free bytes.",
          directory,
          failure.toString(),
          maxBytes);
    }
    return new InvalidRequestException(
        ProblemDetails.of(
                FailureCode.INGRESS_LIMIT,
                "The node cannot store the upload in actormesh.ingress.spool.directory. Its log has the"
                    + " cause.")
            .withFix(
                "Retry later. Check that the spool directory is writable and has free space."));
  }

  public SpoolStats stats() {
    return new SpoolStats(used, maxBytes, rejections.sum());
  }
}
