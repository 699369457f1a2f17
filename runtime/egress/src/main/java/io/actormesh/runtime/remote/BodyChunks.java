package io.actormesh.runtime.remote;

import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Reads an HTTP body as fast as it arrives. Signaled on the event loop. */
final class BodyChunks implements Subscriber<ByteString> {

  private final Consumer<ByteString> onChunk;
  private final Consumer<@Nullable Throwable> onEnd;

  BodyChunks(Consumer<ByteString> onChunk, Consumer<@Nullable Throwable> onEnd) {
    this.onChunk = onChunk;
    this.onEnd = onEnd;
  }

  @Override
  public void onSubscribe(Subscription body) {
    body.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(ByteString chunk) {
    onChunk.accept(chunk);
  }

  @Override
  public void onError(Throwable failure) {
    onEnd.accept(failure);
  }

  @Override
  public void onComplete() {
    onEnd.accept(null);
  }
}
