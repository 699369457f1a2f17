package io.actormesh.runtime.external.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A request body of 64 KiB chunks that counts how many have been requested. */
final class GeneratedBody implements StreamedBody {

  static final int CHUNK_BYTES = 64 * 1024;

  final AtomicInteger produced = new AtomicInteger();
  private final int chunks;

  GeneratedBody(int chunks) {
    this.chunks = chunks;
  }

  /** Waits until backpressure has stopped the body before its end. */
  void awaitStall() {
    AtomicInteger previous = new AtomicInteger();
    await()
        .during(Duration.ofMillis(300))
        .until(() -> previous.getAndSet(produced.get()) == produced.get() && produced.get() > 0);
    assertThat(produced.get()).isLessThan(chunks);
  }

  @Override
  public HttpHeaders trailers() {
    return new DefaultHttpHeaders().add("checksum", "7");
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    ByteString chunk = ByteString.fromArray(new byte[CHUNK_BYTES]);
    subscriber.onSubscribe(
        new Subscription() {
          @Override
          public void request(long count) {
            if (produced.getAndIncrement() < chunks) {
              subscriber.onNext(chunk);
            } else {
              subscriber.onComplete();
            }
          }

          @Override
          public void cancel() {}
        });
  }
}
