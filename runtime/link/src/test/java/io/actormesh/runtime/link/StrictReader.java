package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** A subscriber that reads numbered elements and records every violation of the stream protocol. */
final class StrictReader implements Flow.Subscriber<ByteBuf> {

  private final List<String> outcomes = new CopyOnWriteArrayList<>();
  private final List<String> violations = new CopyOnWriteArrayList<>();
  private volatile int received;
  private Flow.@Nullable Subscription subscription;
  private long demand;
  private boolean subscribing;
  private boolean cancelled;

  /** Subscribes to the stream unless already subscribed. */
  void subscribeTo(Flow.Publisher<ByteBuf> stream) {
    if (!subscribing) {
      subscribing = true;
      stream.subscribe(this);
    }
  }

  boolean cancelled() {
    return cancelled;
  }

  boolean subscribing() {
    return subscribing;
  }

  int received() {
    return received;
  }

  List<String> outcomes() {
    return outcomes;
  }

  List<String> violations() {
    return violations;
  }

  /** Requests more elements. The request is deferred if there is no subscription yet. */
  void request(long elements) {
    Flow.Subscription current;
    synchronized (this) {
      demand += elements;
      current = subscription;
    }
    if (current != null) {
      current.request(elements);
    }
  }

  /** Cancels the subscription if there is one. */
  void cancel() {
    Flow.Subscription current;
    synchronized (this) {
      current = subscription;
      cancelled |= current != null;
    }
    if (current != null) {
      current.cancel();
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    long initialDemand;
    synchronized (this) {
      if (subscription != null) {
        violations.add("onSubscribe() was called twice");
      }
      subscription = newSubscription;
      initialDemand = demand;
    }
    if (initialDemand > 0) {
      newSubscription.request(initialDemand);
    }
  }

  @Override
  public void onNext(ByteBuf element) {
    int number = element.readInt();
    element.release();
    if (number != received) {
      violations.add("expected element " + received + ", but received " + number);
    }
    synchronized (this) {
      if (received >= demand) {
        violations.add("element " + number + " was not requested");
      }
    }
    if (!outcomes.isEmpty()) {
      violations.add("element " + number + " arrived after termination");
    }
    received = number + 1;
  }

  @Override
  public void onError(Throwable thrown) {
    outcomes.add(
        thrown instanceof StreamFailure failed ? failed.fault().name() : thrown.toString());
  }

  @Override
  public void onComplete() {
    outcomes.add("complete");
  }
}
