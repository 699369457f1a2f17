package io.actormesh.runtime.remote;

import io.actormesh.runtime.external.http.StreamedBody;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The outgoing HTTP body of a streaming call. It combines the frames that are sent while the
 * previous chunk is being written. Confined to the event loop, except for {@link #post}.
 */
final class FrameOutput implements StreamedBody, Subscription {

  /** High-water mark: no elements are sent while this many bytes wait to be written. */
  private static final int MAX_PENDING_BYTES = 64 * 1024;

  private final Executor loop;
  private final Runnable afterTask;
  private ByteString pending = ByteString.emptyByteString();
  private @Nullable Subscriber<? super ByteString> subscriber;
  private boolean demanded;
  private boolean flushScheduled;
  private boolean ended;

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
    if (!ended) {
      pending = pending.concat(type.encode(body));
      scheduleFlush();
    }
  }

  /** Ends the body after the pending frames. */
  void end() {
    ended = true;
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
    Subscriber<? super ByteString> writer = subscriber;
    if (writer != null && demanded && pending.nonEmpty()) {
      ByteString chunk = pending;
      pending = ByteString.emptyByteString();
      demanded = false;
      writer.onNext(chunk);
    }
    if (subscriber != null && ended && pending.isEmpty()) {
      Subscriber<? super ByteString> last = subscriber;
      subscriber = null;
      last.onComplete();
    }
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> writer) {
    subscriber = writer;
    writer.onSubscribe(this);
  }

  /** Allows one chunk, because both HTTP writers request one chunk at a time. */
  @Override
  public void request(long count) {
    demanded = true;
    scheduleFlush();
  }

  @Override
  public void cancel() {
    subscriber = null;
    ended = true;
    pending = ByteString.emptyByteString();
  }
}
