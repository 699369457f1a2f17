package io.actormesh.runtime.link;

import io.actormesh.runtime.link.stream.RejectedStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A stream between two nodes of an {@link InMemoryLinkNetwork}. While a node is silenced, signals
 * are queued rather than dropped. The mutable state is confined to the network's executor.
 */
final class InMemoryStream implements Flow.Publisher<ByteBuf> {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final InMemoryLink link;
  private final InMemoryLinkTransport server;
  private final Flow.Publisher<ByteBuf> producer;
  private final boolean alwaysSubscribe;
  private final Queue<Runnable> inFlight = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean subscribed = new AtomicBoolean();
  private Flow.@Nullable Subscriber<? super ByteBuf> reader;
  private Flow.@Nullable Subscription upstream;
  private @Nullable StreamFailure failure;
  private boolean started;
  private boolean terminated;
  private long demand;

  /**
   * Creates a stream. If {@code alwaysSubscribe} is true, the producer is subscribed to and
   * canceled even if the stream terminates before any element is requested.
   */
  InMemoryStream(
      InMemoryLink link,
      InMemoryLinkTransport server,
      Flow.Publisher<ByteBuf> producer,
      boolean alwaysSubscribe) {
    this.link = link;
    this.server = server;
    this.producer = producer;
    this.alwaysSubscribe = alwaysSubscribe;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> subscriber) {
    if (subscribed.compareAndSet(false, true)) {
      link.network().executor().execute(() -> attach(subscriber));
    } else {
      RejectedStream.fail(
          subscriber,
          new IllegalStateException("A stream received over a link supports only one subscriber"));
    }
  }

  /** Fails the stream if it has no subscriber when the subscribe timeout expires. */
  void startSubscribeTimeout() {
    link.schedule(
        link.subscribeTimeoutNanos(),
        () -> {
          if (!subscribed.get()) {
            fail(StreamFault.UNREAD, "The stream was not subscribed to within the timeout");
          }
        });
  }

  /** Fails the stream on both sides. Must be called on the network's executor. */
  void fail(StreamFault fault, String detail) {
    if (terminated) {
      return;
    }
    failure = new StreamFailure(fault, detail);
    stop();
    signalFailure();
  }

  private void attach(Flow.Subscriber<? super ByteBuf> subscriber) {
    reader = subscriber;
    subscriber.onSubscribe(new ReaderSubscription());
    signalFailure();
  }

  private void signalFailure() {
    Flow.Subscriber<? super ByteBuf> downstream = reader;
    StreamFailure pendingFailure = failure;
    if (downstream != null && pendingFailure != null) {
      failure = null;
      downstream.onError(pendingFailure);
    }
  }

  private void stop() {
    close();
    if (alwaysSubscribe && !started) {
      started = true;
      RejectedStream.cancel(producer);
    }
    Flow.Subscription subscription = upstream;
    if (subscription != null) {
      subscription.cancel();
    }
  }

  private void close() {
    terminated = true;
    link.removeStream(this);
    server.onStreamClosed(this);
  }

  private void onRequest(long elements) {
    if (terminated) {
      return;
    }
    Flow.Subscription subscription = upstream;
    if (subscription != null) {
      subscription.request(elements);
      return;
    }
    demand = demand + elements < 0 ? Long.MAX_VALUE : demand + elements;
    if (!started) {
      started = true;
      producer.subscribe(new ProducerSubscriber());
    }
  }

  private void onCancel() {
    if (!terminated) {
      stop();
    }
  }

  /** Sends a signal to the other side after the network's delay. Signals are delivered in order. */
  private void send(Runnable message) {
    inFlight.add(message);
    link.network().deliver(this::deliverNext);
  }

  private void deliverNext() {
    if (!terminated && link.isSilenced()) {
      link.schedule(RETRY_NANOS, this::deliverNext);
      return;
    }
    Runnable message = inFlight.poll();
    if (message != null) {
      message.run();
    }
  }

  private final class ReaderSubscription implements Flow.Subscription {

    @Override
    public void request(long elements) {
      if (elements > 0) {
        send(() -> onRequest(elements));
        return;
      }
      String errorMessage = "request: " + elements + " (expected: > 0)";
      link.network()
          .executor()
          .execute(
              () -> {
                if (!terminated) {
                  stop();
                  java.util.Objects.requireNonNull(reader)
                      .onError(new IllegalArgumentException(errorMessage));
                }
              });
    }

    @Override
    public void cancel() {
      send(InMemoryStream.this::onCancel);
    }
  }

  private final class ProducerSubscriber implements Flow.Subscriber<ByteBuf> {

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      link.network().executor().execute(() -> onSubscribed(subscription));
    }

    private void onSubscribed(Flow.Subscription subscription) {
      upstream = subscription;
      if (terminated) {
        subscription.cancel();
      } else if (demand > 0) {
        subscription.request(demand);
      }
    }

    @Override
    public void onNext(ByteBuf element) {
      byte[] copy = ByteBufUtil.getBytes(element);
      element.release();
      int maxBytes = link.maxPayloadBytes();
      if (copy.length > maxBytes) {
        String detail =
            "Stream element size of "
                + copy.length
                + " bytes exceeds the limit of "
                + maxBytes
                + " bytes";
        send(() -> fail(StreamFault.TOO_LARGE, detail));
      } else {
        send(() -> deliver(copy));
      }
    }

    private void deliver(byte[] copy) {
      Flow.Subscriber<? super ByteBuf> downstream = reader;
      if (!terminated && downstream != null) {
        downstream.onNext(Unpooled.wrappedBuffer(copy));
      }
    }

    @Override
    public void onError(Throwable thrown) {
      StreamFailure streamFailure = StreamFailure.of(thrown);
      send(() -> fail(streamFailure.fault(), streamFailure.detail()));
    }

    @Override
    public void onComplete() {
      send(
          () -> {
            Flow.Subscriber<? super ByteBuf> downstream = reader;
            if (!terminated && downstream != null) {
              close();
              downstream.onComplete();
            }
          });
    }
  }
}
