package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.failure.StageFailures;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.util.ByteString;

/**
 * A request body as a blocking stream. Unlike Pekko's converter, it has no read timeout, because
 * {@link Upload} ends a stalled body. Only {@link #close} is thread-safe.
 */
final class BodyInput extends InputStream {
  private final SinkQueueWithCancel<ByteString> chunks;
  private ByteBuffer current = ByteBuffer.allocate(0);
  private CompletionStage<Optional<ByteString>> last =
      CompletableFuture.completedFuture(Optional.of(ByteString.emptyByteString()));

  BodyInput(SinkQueueWithCancel<ByteString> chunks) {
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
    while (!current.hasRemaining()) {
      if (await(last).isEmpty()) {
        return false;
      }
      last = chunks.pull();
      current = await(last).map(ByteString::asByteBuffer).orElse(current);
    }
    return true;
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
