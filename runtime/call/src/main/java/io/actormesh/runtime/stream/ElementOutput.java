package io.actormesh.runtime.stream;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.ElementPublisher.Encoding;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.SinkShape;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * A sink that sends elements over a link. This custom stage replaces Pekko's publisher sink for two
 * reasons. First, each element is encoded and handed off in one step, so no buffer leaks when the
 * stream terminates. Second, demand that the link signals in advance does not require an actor
 * message.
 */
final class ElementOutput extends GraphStage<SinkShape<Object>> {

  private final Inlet<Object> in = Inlet.create("ElementOutput.in");
  private final SinkShape<Object> shape = SinkShape.of(in);
  private final StreamLifecycle lifecycle;
  private final Encoding encoding;
  private final Flow.Subscriber<? super ByteBuf> link;
  private final AtomicReference<@Nullable StreamFailure> abortCause = new AtomicReference<>();
  private volatile @Nullable Logic activeLogic;

  ElementOutput(
      StreamLifecycle lifecycle, Encoding encoding, Flow.Subscriber<? super ByteBuf> link) {
    this.lifecycle = lifecycle;
    this.encoding = encoding;
    this.link = link;
  }

  /** Aborts the stream. May be called from any thread, even before the stream is materialized. */
  void abort(StreamFailure failure) {
    abortCause.compareAndSet(null, failure);
    Logic current = activeLogic;
    if (current != null) {
      current.wakeUp();
    }
  }

  @Override
  public SinkShape<Object> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes inherited) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic implements Flow.Subscription {
    private final AtomicLong demand = new AtomicLong();
    private final AsyncCallback<Boolean> wakeUpCallback = createAsyncCallback(unused -> process());
    private volatile boolean cancelled;
    private boolean terminated;

    Logic() {
      super(shape);
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              send(grab(in));
            }

            @Override
            public void onUpstreamFinish() {
              complete();
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
              StreamFailure failure = lifecycle.onProducerFailed(cause);
              signalError(failure);
              failStage(failure);
            }
          });
    }

    @Override
    public void preStart() {
      link.onSubscribe(this);
      activeLogic = this;
      process();
    }

    @Override
    public void request(long elements) {
      if (elements <= 0) {
        abort(
            new StreamFailure(
                StreamFault.INTERNAL, "invalid demand: " + elements + " (expected: > 0)"));
      } else if (demand.getAndUpdate(current -> saturatedAdd(current, elements)) == 0) {
        wakeUp();
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
      wakeUp();
    }

    void wakeUp() {
      wakeUpCallback.invoke(true);
    }

    private void process() {
      StreamFailure failure = abortCause.get();
      if (cancelled) {
        var unused = tryTerminate(StreamFault.CANCELLED);
        completeStage();
      } else if (failure != null) {
        signalError(failure);
        cancelStage(failure);
      } else if (demand.get() > 0 && !hasBeenPulled(in) && !isClosed(in)) {
        lifecycle.onDemand();
        pull(in);
      }
    }

    private void send(Object element) {
      if (terminated) {
        return;
      }
      ByteBuf encoded;
      try {
        encoded = encoding.codec().encode(element, encoding.buffers(), encoding.maxBytes());
      } catch (RuntimeException | StackOverflowError e) {
        StreamFailure failure = StreamFaultMapping.ofEncoding(e);
        signalError(failure);
        cancelStage(failure);
        return;
      }
      long remainingDemand = demand.decrementAndGet();
      lifecycle.onElement();
      link.onNext(encoded);
      if (remainingDemand > 0 && !isClosed(in)) {
        lifecycle.onDemand();
        pull(in);
      }
    }

    private void complete() {
      if (tryTerminate(null)) {
        link.onComplete();
      }
      completeStage();
    }

    private void signalError(StreamFailure failure) {
      if (tryTerminate(failure.fault())) {
        link.onError(failure);
      }
    }

    private boolean tryTerminate(@Nullable StreamFault fault) {
      if (terminated) {
        return false;
      }
      terminated = true;
      lifecycle.terminate(fault);
      return true;
    }

    @Override
    public void postStop() {
      // A stream that is still open here was stopped by the shutdown of the actor system. If the
      // stream has already terminated, signalError() has no effect.
      signalError(
          new StreamFailure(StreamFault.LOST, "the node stopped while the stream was open"));
    }
  }

  private static long saturatedAdd(long current, long increment) {
    long sum = current + increment;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }
}
