package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.StreamLifecycle;
import io.actormesh.runtime.stream.StreamObserver;
import io.actormesh.throttle.Limiter;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** An open stream that an instance sends or receives. */
public final class HostedStream implements StreamObserver {

  private final boolean reply;

  /** The call that reads this request stream, or null once it has a reply or for a reply stream. */
  private volatile @Nullable HostedCall<?> reader;

  private final InstanceStreams owner;
  private final HostStreams settings;
  private final StreamLifecycle lifecycle;
  private volatile boolean started;
  private volatile boolean detached;
  private volatile boolean terminated;

  /**
   * The reply source, which must be discarded if the stream ends before it starts. The thread that
   * clears this reference discards the source.
   */
  private final AtomicReference<@Nullable Source<?, NotUsed>> source = new AtomicReference<>();

  private volatile @Nullable Cancellable timeout;

  HostedStream(
      String name, @Nullable HostedCall<?> reader, InstanceStreams owner, HostStreams settings) {
    this.reply = reader == null;
    this.reader = reader;
    this.owner = owner;
    this.settings = settings;
    this.lifecycle = new StreamLifecycle(name, this);
  }

  public StreamLifecycle lifecycle() {
    return lifecycle;
  }

  boolean isReply() {
    return reply;
  }

  /**
   * Returns whether the call that carried this request stream has been replied to, after which the
   * stream is independent of the call.
   */
  boolean detached() {
    return detached;
  }

  /**
   * Sets the source of a reply stream, so that the source can be discarded if the stream never
   * runs.
   */
  public void setSource(Source<?, NotUsed> replySource) {
    source.set(replySource);
    if (!lifecycle.isWaiting() && !started) {
      discard();
    }
  }

  /** Returns whether this stream has terminated or can no longer be subscribed to. */
  public boolean terminated() {
    return terminated;
  }

  /**
   * Detaches this request stream from its call after the service has replied, and starts the
   * subscription timeout.
   */
  void onCallReplied() {
    detached = true;
    reader = null;
    owner.onDetached(this);
    startSubscribeTimeout();
  }

  /** Cancels this stream because its call has failed, so the stream will not be consumed. */
  public void onCallFailed() {
    lifecycle.abort(
        new StreamFailure(
            StreamFault.CANCELLED, "the call that carries the stream has already ended"));
  }

  /** Fails the call that reads this request stream, if any, and with it the stream. */
  void failReader(Refusal refusal) {
    HostedCall<?> call = reader;
    if (call != null) {
      call.fail(refusal, Limiter.Outcome.IGNORED);
    }
  }

  /** Starts the subscription timeout, unless this stream has already started or terminated. */
  public void startSubscribeTimeout() {
    if (lifecycle.isWaiting()) {
      timeout = settings.runner().schedule(settings.subscribeTimeout(), this::onSubscribeTimeout);
    }
  }

  private void onSubscribeTimeout() {
    lifecycle.abortIfWaiting(
        new StreamFailure(
            StreamFault.UNREAD,
            "the stream had no subscriber within "
                + settings.subscribeTimeout().toMillis()
                + " ms"));
  }

  @Override
  public void onStarted() {
    started = true;
    source.set(null);
    cancelTimeout();
  }

  @Override
  public void onDemand() {
    HostedCall<?> call = reader;
    if (call != null) {
      call.onStreamDemand();
    }
  }

  @Override
  public void onElement() {
    endWait();
    owner.onElement();
  }

  private void endWait() {
    HostedCall<?> call = reader;
    if (call != null) {
      call.onStreamWaitEnded();
    }
  }

  @Override
  public void onProducerFailed(Throwable cause) {
    // A MeshFailure is routine: it comes from a stream or a call that the reply depends on.
    if (reply && !(cause instanceof MeshFailure)) {
      owner.exceptions().log("The source of " + lifecycle + " failed", cause);
    }
  }

  @Override
  public void onTerminated(@Nullable StreamFault fault) {
    terminated = true;
    endWait();
    cancelTimeout();
    if (!started) {
      discard();
    }
    owner.onEnded(this, fault);
  }

  private void discard() {
    Source<?, NotUsed> unread = source.getAndSet(null);
    if (unread != null) {
      settings.runner().discard(unread);
    }
  }

  private void cancelTimeout() {
    Cancellable pending = timeout;
    if (pending != null) {
      pending.cancel();
    }
  }
}
