package io.actormesh.runtime.remote;

import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.stream.BufferedPublisher;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.pekko.util.ByteString;

/**
 * The outgoing HTTP body of a streaming call. It combines the frames that are sent while the
 * previous chunk is being written. Confined to the event loop, except for {@link #post}.
 */
final class FrameOutput extends BufferedPublisher<ByteString> implements StreamedBody {

  /** High-water mark: no elements are sent while this many bytes wait to be written. */
  private static final int MAX_PENDING_BYTES = 64 * 1024;

  private final Executor loop;
  private final Runnable afterTask;
  private ByteString pending = ByteString.emptyByteString();

  private boolean flushScheduled;
  private boolean closed;

  /** Creates a body that runs {@code afterTask} after each task that {@link #post} has run. */
  FrameOutput(Executor loop, Runnable afterTask) {
    this.loop = loop;
    this.afterTask = afterTask;
  }

  /** Runs a task on the event loop. May be called from any thread. */
  void post(Runnable task) {
    try {
      loop.execute(
          () -> {
            task.run();
            afterTask.run();
          });
    } catch (RejectedExecutionException stopped) {
      // The loop has closed its connections, which has ended the call and its streams.
    }
  }

  boolean isWritable() {
    return pending.size() < MAX_PENDING_BYTES;
  }

  int pendingBytes() {
    return pending.size();
  }

  void send(ClusterFrame type) {
    send(type, new byte[0]);
  }

  void send(ClusterFrame type, byte[] body) {
    if (!closed) {
      pending = pending.concat(type.encode(body));
      scheduleFlush();
    }
  }

  /** Ends the body after the pending frames. */
  void end() {
    closed = true;
    scheduleFlush();
  }

  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      post(this::flush);
    }
  }

  private void flush() {
    flushScheduled = false;
    if (closed) {
      end(null);
    }
    deliver();
  }

  @Override
  protected void onLoop(Runnable task) {
    post(task);
  }

  @Override
  protected boolean isEmpty() {
    return pending.isEmpty();
  }

  @Override
  protected ByteString take() {
    ByteString chunk = pending;
    pending = ByteString.emptyByteString();
    return chunk;
  }

  @Override
  protected void onCancel() {
    closed = true;
    pending = ByteString.emptyByteString();
  }
}
