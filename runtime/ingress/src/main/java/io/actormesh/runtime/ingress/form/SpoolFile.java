package io.actormesh.runtime.ingress.form;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.SpooledContents;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The temporary file of one request. All its large parts share it, so that a request needs only one
 * file descriptor. No method blocks. Thread-safe, but appends must not overlap.
 */
public final class SpoolFile {
  private final Spool spool;
  private final Executor blocking;
  private final Spool.Reservation reservation;

  /** Guards the fields that are not volatile. An event loop never takes it. */
  private final Object lock = new Object();

  /** Not a channel, which the interrupt of one reader would close for all of them. */
  private @Nullable RandomAccessFile file;

  /** The path of a file that could not be deleted while it is open, as on Windows. */
  private @Nullable Path linked;

  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private volatile boolean used;

  /** Changes only under the lock. */
  private volatile long size;

  SpoolFile(Spool spool, Executor blocking) {
    this.spool = spool;
    this.blocking = blocking;
    this.reservation = spool.new Reservation();
  }

  long size() {
    return size;
  }

  /**
   * Appends bytes.
   *
   * @param keepIfRejected whether the earlier bytes are still read after a failure; otherwise the
   *     caller must then close this file
   */
  CompletionStage<?> append(byte[] bytes, @Nullable MessageDigest digest, boolean keepIfRejected) {
    used = true;
    return run(
        () -> {
          reservation.grow(bytes.length, keepIfRejected);
          RandomAccessFile target = file == null ? open() : file;
          target.seek(size);
          target.write(bytes);
          size = target.getFilePointer();
          spool.onSuccess();
          if (digest != null) {
            digest.update(bytes);
          }
          return true;
        });
  }

  /**
   * Unlinks the file before it has any content, so that not even a crash leaves an upload behind.
   */
  private RandomAccessFile open() throws IOException {
    Path path = spool.createFile();
    linked = path;
    RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
    file = opened;
    linked = path.toFile().delete() ? null : path;
    return opened;
  }

  CompletionStage<ByteString> read(long offset, int length) {
    return run(() -> ByteString.fromArrayUnsafe(readBlocking(offset, length)));
  }

  private byte[] readBlocking(long offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    synchronized (lock) {
      if (closed.isDone()) {
        throw new IOException("The upload has been deleted, because its request has ended");
      }
      requireNonNull(file).seek(offset);
      file.readFully(bytes);
    }
    return bytes;
  }

  /** Returns a range that is readable until this file is closed. Its reads block. */
  SpooledContents range(long offset, long length, byte[] sha256) {
    return new SpooledContents() {
      @Override
      public long size() {
        return length;
      }

      @Override
      public byte[] sha256() {
        return sha256.clone();
      }

      @Override
      public int read(ByteBuffer target, long position) throws IOException {
        if (position >= length) {
          return -1;
        }
        int count = (int) Math.min(target.remaining(), length - position);
        target.put(readBlocking(offset + position, count));
        return count;
      }

      @Override
      public void onRelease(Runnable action) {
        var unused = closed.thenRun(action);
      }
    };
  }

  private interface DiskOperation<T> {
    T run() throws IOException;
  }

  private <T> CompletionStage<T> run(DiskOperation<T> operation) {
    return CompletableFuture.supplyAsync(
        () -> {
          synchronized (lock) {
            if (closed.isDone()) {
              throw Spool.requestEnded();
            }
            try {
              return operation.run();
            } catch (IOException e) {
              throw spool.onFailure(e);
            }
          }
        },
        blocking);
  }

  /**
   * Returns the space to the budget immediately, and deletes the file in the background. Deleting a
   * large file can take longer than the client takes to send its next upload. Idempotent.
   */
  public void close() {
    reservation.release();
    closed.complete(true);
    if (used) {
      try {
        blocking.execute(this::delete);
      } catch (RejectedExecutionException stopping) {
        delete();
      }
    }
  }

  private void delete() {
    synchronized (lock) {
      try {
        if (file != null) {
          file.close();
        }
        if (linked != null) {
          Files.deleteIfExists(linked);
        }
      } catch (IOException e) {
        var unused = spool.onFailure(e);
      }
    }
  }
}
