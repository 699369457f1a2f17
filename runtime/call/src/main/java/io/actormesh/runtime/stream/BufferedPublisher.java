package io.actormesh.runtime.stream;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Publishes the elements of a buffer to one subscriber, and then the end of the stream. The state
 * is confined to an event loop. Only the methods of {@link Publisher} and {@link Subscription} may
 * be called from other threads.
 *
 * @param <T> the type of the elements
 */
public abstract class BufferedPublisher<T> implements Publisher<T>, Subscription {

  private @Nullable Subscriber<? super T> subscriber;
  private @Nullable Throwable failure;
  private long demand;
  private boolean subscribed;
  private boolean delivering;
  private boolean ended;
  private boolean terminated;

  /** Returns the sum of two amounts of demand, which is unbounded if it overflows. */
  public static long addDemand(long demand, long count) {
    return demand + count < 0 ? Long.MAX_VALUE : demand + count;
  }

  /** Runs a task on the event loop. */
  protected abstract void onLoop(Runnable task);

  protected abstract boolean isEmpty();

  /** Removes the next element from the buffer, which is not empty. */
  protected abstract T take();

  /** Releases the buffer and its source, after the subscriber has canceled. */
  protected abstract void onCancel();

  /** Called when the subscriber requests elements, before any is delivered. */
  protected void onRequest() {}

  /** Called when the subscriber waits for an element that is not in the buffer. */
  protected void onStarved() {}

  /** Called before the subscriber receives the end of the stream. */
  protected void onDrained() {}

  protected final boolean isSubscribed() {
    return subscribed;
  }

  protected final boolean hasDemand() {
    return demand > 0 && subscriber != null;
  }

  /** Returns whether the subscriber has canceled, or has received the end of the stream. */
  protected final boolean isTerminated() {
    return terminated;
  }

  /** Returns whether no more elements are expected. Some may still wait for the subscriber. */
  public final boolean isEnded() {
    return ended;
  }

  /** Ends the stream after the buffered elements. The cause is null for a normal end. */
  public final void end(@Nullable Throwable cause) {
    if (!ended) {
      ended = true;
      failure = cause;
      deliver();
    }
  }

  /**
   * Delivers the requested elements, and then the end. Must be called after the buffer has grown.
   */
  public final void deliver() {
    if (delivering) {
      return;
    }
    delivering = true;
    try {
      while (subscriber != null && demand > 0 && !isEmpty()) {
        Subscriber<? super T> reader = subscriber;
        demand--;
        reader.onNext(take());
      }
    } finally {
      delivering = false;
    }
    if (subscriber != null && isEmpty()) {
      if (ended) {
        terminate(subscriber);
      } else if (demand > 0) {
        onStarved();
      }
    }
  }

  private void terminate(Subscriber<? super T> reader) {
    terminated = true;
    subscriber = null;
    onDrained();
    if (failure == null) {
      reader.onComplete();
    } else {
      reader.onError(failure);
    }
  }

  @Override
  public final void subscribe(Subscriber<? super T> reader) {
    onLoop(
        () -> {
          if (subscribed) {
            reader.onSubscribe(NoSubscription.INSTANCE);
            reader.onError(new IllegalStateException("The stream already has a subscriber"));
            return;
          }
          subscribed = true;
          reader.onSubscribe(this);
          subscriber = terminated ? null : reader;
          deliver();
        });
  }

  @Override
  public final void request(long count) {
    onLoop(
        () -> {
          demand = addDemand(demand, count);
          onRequest();
          deliver();
        });
  }

  @Override
  public final void cancel() {
    onLoop(
        () -> {
          terminated = true;
          subscriber = null;
          onCancel();
        });
  }

  private enum NoSubscription implements Subscription {
    INSTANCE;

    @Override
    public void request(long count) {}

    @Override
    public void cancel() {}
  }
}
