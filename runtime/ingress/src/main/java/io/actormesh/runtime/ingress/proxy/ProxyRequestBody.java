package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.client.AttemptUpload;
import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.ingress.http.LoopTasks;
import io.actormesh.runtime.stream.BufferedPublisher;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The body of a proxied request, which is read from the client as the service consumes it. Its
 * first 64 KiB are retained, so that another attempt can send a short body again. The state is
 * confined to the client's event loop.
 */
final class ProxyRequestBody implements StreamedBody, Subscriber<ByteString> {

  private static final int MAX_REPLAY_BYTES = 64 * 1024;

  /** The maximum number of retained chunks, each of which has an overhead of about 100 bytes. */
  private static final int MAX_REPLAY_CHUNKS = 64;

  /** The receiver of the body's events, on the client's event loop. */
  interface Listener {

    void onRequestChunk(int bytes);

    void onRequestEnd();

    void onRequestFailure(Throwable cause);
  }

  private final EventExecutor loop;
  private final Listener listener;
  private final FirstMessage firstMessage = new FirstMessage();
  private final Supplier<HttpHeaders> trailerSource;

  /** The chunks that have not been delivered, preceded by the delivered ones while replayable. */
  private final List<ByteString> chunks = new ArrayList<>(2);

  private volatile boolean replayable = true;
  private volatile HttpHeaders trailers = EmptyHttpHeaders.INSTANCE;
  private volatile @Nullable AttemptUpload upload;
  private @Nullable Subscription source;
  private @Nullable Reader reader;
  private long receivedBytes;
  private boolean prefetching = true;
  private boolean requested;
  private boolean ended;
  private boolean closed;

  ProxyRequestBody(EventExecutor loop, Listener listener, Supplier<HttpHeaders> trailerSource) {
    this.loop = loop;
    this.listener = listener;
    this.trailerSource = trailerSource;
  }

  FirstMessage firstMessage() {
    return firstMessage;
  }

  boolean isEnded() {
    return ended;
  }

  /** Returns whether the body exceeds the size that is retained for another attempt. */
  boolean isFull() {
    return receivedBytes > MAX_REPLAY_BYTES || chunks.size() > MAX_REPLAY_CHUNKS;
  }

  /** Returns whether the service is ready for a chunk that the client has not sent yet. */
  boolean isWaitingForClient() {
    return requested && !ended;
  }

  /** Returns whether the service has not accepted the part of the body that has arrived. */
  boolean isWaitingForService() {
    return ended ? reader != null : !requested;
  }

  /** Returns the bytes that have arrived, and from now on reads only on demand. */
  ByteString endPrefetch() {
    prefetching = false;
    return chunks.stream().reduce(ByteString.emptyByteString(), ByteString::concat);
  }

  /** Releases the retained chunks once they have been delivered. */
  void stopReplay() {
    replayable = false;
    if (reader != null) {
      reader.dropDelivered();
    }
  }

  /** Discards the rest of the body. */
  void close() {
    closed = true;
    replayable = false;
    replaceReader(null);
    chunks.clear();
    if (source != null && !ended) {
      source.cancel();
    }
  }

  @Override
  public boolean isReplayable() {
    return replayable;
  }

  @Override
  public void reportTo(AttemptUpload attempt) {
    upload = attempt;
  }

  private void onWaitEnded() {
    AttemptUpload attempt = upload;
    if (attempt != null) {
      attempt.onWaitEnded();
    }
  }

  @Override
  public HttpHeaders trailers() {
    return trailers;
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    LoopTasks.run(
        loop,
        () -> {
          Reader next = new Reader();
          if (replayable) {
            replaceReader(next);
          }
          if (!replayable || ended) {
            next.end(
                replayable
                    ? null
                    : new IllegalStateException("The request body cannot be sent again"));
          }
          next.subscribe(subscriber);
        });
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    source = subscription;
    if (closed) {
      subscription.cancel();
    } else {
      requestChunk();
    }
  }

  @Override
  public void onNext(ByteString chunk) {
    requested = false;
    onWaitEnded();
    if (closed) {
      return;
    }
    chunks.add(chunk);
    receivedBytes += chunk.size();
    firstMessage.add(chunk);
    listener.onRequestChunk(chunk.size());
    if (prefetching && !isFull()) {
      requestChunk();
    } else if (reader != null) {
      reader.deliver();
    }
  }

  @Override
  public void onComplete() {
    ended = true;
    onWaitEnded();
    trailers = trailerSource.get();
    listener.onRequestEnd();
    if (reader != null) {
      reader.end(null);
    }
  }

  @Override
  public void onError(Throwable cause) {
    listener.onRequestFailure(cause);
  }

  /** Detaches the current attempt, which must not mistake its empty buffer for the body's end. */
  private void replaceReader(@Nullable Reader next) {
    if (reader != null) {
      reader.cancel();
    }
    reader = next;
  }

  private void requestChunk() {
    if (!requested && !ended && source != null) {
      requested = true;
      source.request(1);
    }
  }

  /** The subscription of one attempt. */
  private final class Reader extends BufferedPublisher<ByteString> {
    private int position;

    @Override
    protected void onLoop(Runnable task) {
      LoopTasks.run(loop, task);
    }

    @Override
    protected boolean isEmpty() {
      return !equals(reader) || position == chunks.size();
    }

    @Override
    protected ByteString take() {
      ByteString chunk = chunks.get(position++);
      if (!replayable || isFull()) {
        stopReplay();
      }
      return chunk;
    }

    @Override
    protected void onStarved() {
      if (equals(reader)) {
        AttemptUpload attempt = upload;
        if (attempt != null && !ended) {
          attempt.onDemand();
        }
        requestChunk();
      }
    }

    @Override
    protected void onCancel() {
      reader = equals(reader) ? null : reader;
    }

    @Override
    protected void onDrained() {
      onCancel();
    }

    void dropDelivered() {
      chunks.subList(0, position).clear();
      position = 0;
    }
  }
}
