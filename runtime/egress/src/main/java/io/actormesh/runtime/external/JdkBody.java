package io.actormesh.runtime.external;

import io.actormesh.runtime.external.http.StreamedBody;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * A request body that is read from one of the JDK's body publishers. Publishers of files and input
 * streams block, so they are only ever called on an executor and never on the event loop.
 */
final class JdkBody implements StreamedBody {

  private final Flow.Publisher<ByteBuffer> publisher;
  private final Executor executor;

  JdkBody(Flow.Publisher<ByteBuffer> publisher, Executor executor) {
    this.publisher = publisher;
    this.executor = executor;
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    Adapter adapter = new Adapter(subscriber);
    subscriber.onSubscribe(adapter);
    adapter.execute(() -> publisher.subscribe(adapter));
  }

  private final class Adapter implements Flow.Subscriber<ByteBuffer>, Subscription {

    private final Subscriber<? super ByteString> downstream;
    private final CompletableFuture<Flow.Subscription> upstream = new CompletableFuture<>();

    Adapter(Subscriber<? super ByteString> downstream) {
      this.downstream = downstream;
    }

    @Override
    public void request(long count) {
      var unused = upstream.thenAccept(subscription -> execute(() -> subscription.request(count)));
    }

    @Override
    public void cancel() {
      var unused = upstream.thenAccept(subscription -> execute(subscription::cancel));
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      upstream.complete(subscription);
    }

    @Override
    public void onNext(ByteBuffer chunk) {
      downstream.onNext(ByteString.fromByteBuffer(chunk));
    }

    @Override
    public void onError(Throwable failure) {
      downstream.onError(failure);
    }

    @Override
    public void onComplete() {
      downstream.onComplete();
    }

    void execute(Runnable task) {
      try {
        executor.execute(
            () -> {
              try {
                task.run();
              } catch (RuntimeException e) {
                onError(e);
              }
            });
      } catch (RejectedExecutionException stopped) {
        onError(stopped);
      }
    }
  }
}
