package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.form.BodyChunks;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.util.ByteString;

/**
 * A request body as a blocking stream. Unlike Pekko's converter, it has no read timeout, because
 * {@link Upload} ends a stalled body. Only {@link #close} is thread-safe.
 */
final class BodyInput extends InputStream {
  private final BodyChunks chunks;
  private ByteBuffer current = ByteBuffer.allocate(0);

  BodyInput(BodyChunks chunks) {
    this.chunks = chunks;
  }

  @Override
  public int read() throws IOException {
    return fill() ? current.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, target.length);
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, current.remaining());
    current.get(target, offset, count);
    return count;
  }

  /** Returns false at the end of the body. The end and a failure repeat on every later read. */
  private boolean fill() throws IOException {
    if (!current.hasRemaining()) {
      current = await(chunks.next()).map(ByteString::asByteBuffer).orElse(current);
    }
    return current.hasRemaining();
  }

  /** Copies the bytes at most once, where the inherited method copies them twice. */
  @Override
  public byte[] readAllBytes() throws IOException {
    ByteString all = ByteString.fromByteBuffer(current);
    for (var chunk = await(chunks.next()); chunk.isPresent(); chunk = await(chunks.next())) {
      all = all.concat(chunk.get());
    }
    return all.toArrayUnsafe();
  }

  /** Waits for a part of the body. */
  @SuppressForbidden("Only the threads of plain handlers read a body this way, and they may block.")
  static <T> T await(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new Failure(StageFailures.unwrap(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Interrupted while waiting for the request body");
    }
  }

  @Override
  public void close() {
    chunks.cancel();
  }

  /** A failure to read the body, whose cause determines the response. */
  static final class Failure extends IOException {
    private static final long serialVersionUID = 1L;

    Failure(Throwable cause) {
      super("Failed to read the request body: " + cause.getMessage(), cause);
    }
  }
}
