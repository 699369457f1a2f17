package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A publisher that ignores demand and cancellation. On the first request, it emits all its elements
 * ("0", "1", …) and completes.
 */
final class OverproducingSource implements Flow.Publisher<ByteBuf>, Flow.Subscription {

  private final int count;
  private final List<ByteBuf> sent = new CopyOnWriteArrayList<>();
  private final AtomicBoolean requested = new AtomicBoolean();
  private final AtomicInteger cancelCount = new AtomicInteger();
  private volatile Flow.@Nullable Subscriber<? super ByteBuf> reader;

  OverproducingSource(int count) {
    this.count = count;
  }

  /** Returns the number of times that {@link #cancel} has been called. */
  int cancelCount() {
    return cancelCount.get();
  }

  boolean allElementsReleased() {
    return sent.size() == count && sent.stream().allMatch(element -> element.refCnt() == 0);
  }

  List<String> firstTexts(int number) {
    return IntStream.range(0, number).mapToObj(Integer::toString).toList();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> subscriber) {
    reader = subscriber;
    subscriber.onSubscribe(this);
  }

  @Override
  public void request(long elements) {
    Flow.Subscriber<? super ByteBuf> downstream = reader;
    if (downstream == null || !requested.compareAndSet(false, true)) {
      return;
    }
    for (int i = 0; i < count; i++) {
      byte[] text = Integer.toString(i).getBytes(StandardCharsets.UTF_8);
      // The buffer is unpooled, because a pooled buffer could be reused after its release and would
      // then appear to have leaked.
      ByteBuf element = Unpooled.copiedBuffer(text);
      sent.add(element);
      downstream.onNext(element);
    }
    downstream.onComplete();
  }

  @Override
  public void cancel() {
    cancelCount.incrementAndGet();
  }
}
