package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.util.Sha256;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The streamed body of a step, which is hashed as it is sent. Reading it again later could give
 * other bytes, because a file or a buffer may have changed. Thread-safe.
 */
final class StepBody implements StreamedBody {
  /** The size up to which a body that was read only for its hash is kept for the request. */
  private static final int MAX_KEPT_BYTES = 1024 * 1024;

  private final StreamedBody source;
  private final Consumer<ByteString> observer;
  private volatile @Nullable String hash;
  private volatile @Nullable String comparedHash;
  private volatile @Nullable ByteString kept;

  /**
   * Creates a body.
   *
   * @param observer receives each chunk that is read from the source
   */
  StepBody(StreamedBody source, Consumer<ByteString> observer) {
    this.source = source;
    this.observer = observer;
  }

  /** Returns the hash, and reads the body unless it has been sent. An unreadable one is unique. */
  CompletionStage<String> hash() {
    String known = hash;
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    Reader reader = new Reader();
    source.subscribe(new Hashing(reader));
    return reader.result.exceptionally(unreadable -> UUID.randomUUID().toString());
  }

  @Override
  public boolean isReplayable() {
    return source.isReplayable();
  }

  @Override
  public HttpHeaders trailers() {
    return source.trailers();
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    ByteString whole = kept;
    if (whole == null) {
      source.subscribe(new Hashing(subscriber));
      return;
    }
    AtomicBoolean ended = new AtomicBoolean();
    subscriber.onSubscribe(
        new Subscription() {
          @Override
          public void request(long count) {
            if (ended.compareAndSet(false, true)) {
              subscriber.onNext(whole);
              subscriber.onComplete();
            }
          }

          @Override
          public void cancel() {
            ended.set(true);
          }
        });
  }

  private final class Hashing implements Subscriber<ByteString> {
    private final Subscriber<? super ByteString> downstream;
    private final MessageDigest digest = Sha256.newDigest();

    Hashing(Subscriber<? super ByteString> downstream) {
      this.downstream = downstream;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
      downstream.onSubscribe(subscription);
    }

    @Override
    public void onNext(ByteString chunk) {
      digest.update(chunk.toArrayUnsafe());
      observer.accept(chunk);
      downstream.onNext(chunk);
    }

    @Override
    public void onError(Throwable failure) {
      downstream.onError(failure);
    }

    @Override
    public void onComplete() {
      String read = HexFormat.of().formatHex(digest.digest());
      if (comparedHash != null && !comparedHash.equals(read)) {
        downstream.onError(
            new IOException(
                "The body of the retried step cannot be read twice. Let its supplier open a new stream."));
      } else {
        hash = read;
        downstream.onComplete();
      }
    }
  }

  private final class Reader implements Subscriber<ByteString> {
    private final CompletableFuture<String> result = new CompletableFuture<>();
    private @Nullable ByteString bytes = ByteString.emptyByteString();

    @Override
    public void onSubscribe(Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteString chunk) {
      bytes =
          bytes == null || bytes.size() + chunk.size() > MAX_KEPT_BYTES
              ? null
              : bytes.concat(chunk);
    }

    @Override
    public void onError(Throwable failure) {
      result.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      kept = bytes;
      comparedHash = hash;
      result.complete(hash);
    }
  }
}
