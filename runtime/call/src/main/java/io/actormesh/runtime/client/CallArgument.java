package io.actormesh.runtime.client;

import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.ElementPublisher;
import io.actormesh.runtime.stream.ElementPublisher.Encoding;
import io.actormesh.runtime.stream.LocalProducer;
import io.actormesh.runtime.stream.StreamFailures;
import io.actormesh.runtime.stream.StreamLifecycle;
import io.actormesh.runtime.stream.StreamObserver;
import io.actormesh.runtime.telemetry.EdgeStats;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.Flow;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Source;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The streamed argument of a call. Any attempt can use the stream until its first element is
 * requested. From then on, the stream belongs to that attempt and the call cannot be retried.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallArgument implements StreamObserver {

  private final Source<Object, NotUsed> source;
  private final ClientStreams streams;
  private final StreamLifecycle lifecycle;
  private final Source<Object, NotUsed> local;
  private final ElementPublisher published;
  private final AttemptCodec codec;
  private volatile boolean started;
  private volatile @Nullable EdgeStats edge;
  private volatile @Nullable AttemptUpload upload;
  private volatile @Nullable Cancellable timeout;

  CallArgument(
      String name,
      Source<Object, NotUsed> source,
      Shape element,
      ElementCodec initialCodec,
      int maxBytes,
      @Nullable CallerBytes bytes,
      ClientStreams streams) {
    this.source = source;
    this.codec = new AttemptCodec(initialCodec);
    this.streams = streams;
    this.lifecycle = new StreamLifecycle(name, this);
    this.local = new LocalProducer(source, lifecycle, element.rawType()).deferred();
    this.published =
        new ElementPublisher(
            bytes == null ? source : source.via(bytes.pace()),
            lifecycle,
            streams.runner(),
            new Encoding(
                bytes == null ? codec : bytes.counting(codec), streams.buffers(), maxBytes));
  }

  static <C> @Nullable CallArgument of(
      OperationTarget<C> target, C message, int maxBytes, @Nullable CallerBytes bytes) {
    Shape element = target.operation().argumentElement().orElse(null);
    if (element == null) {
      return null;
    }
    Source<Object, NotUsed> argumentSource = target.operation().argument(message);
    String name = target.key().service() + "/" + target.operation().name();
    if (argumentSource == null) {
      throw new IllegalArgumentException(
          "message: the Source of " + name + " is null (expected: a non-null Source)");
    }
    return new CallArgument(
        "the request stream of " + name,
        argumentSource,
        element,
        target.formats().general().codec().argumentElements(),
        maxBytes,
        bytes,
        target.streams());
  }

  /** Returns the source to put in the message for an instance on this node. */
  Source<Object, NotUsed> local() {
    return local;
  }

  /** Returns the publisher of encoded elements for a remote link. */
  Flow.Publisher<ByteBuf> published() {
    return published;
  }

  /**
   * Returns whether the stream has been started or terminated, in which case it cannot be sent
   * again.
   */
  boolean isConsumed() {
    return !lifecycle.isWaiting();
  }

  /**
   * Prepares the stream for an attempt that is about to be sent.
   *
   * @param stats the statistics of the attempt's caller-endpoint pair, which record this stream
   * @param elements the codec that the attempt announces
   */
  void onAttempt(EdgeStats stats, ElementCodec elements, AttemptUpload progress) {
    upload = progress;
    edge = stats;
    codec.current = elements;
  }

  /**
   * Handles the completion of the call. After a reply, the service may still read the stream. After
   * a failure, the stream is canceled.
   */
  void onCallCompleted(boolean succeeded) {
    if (!succeeded) {
      lifecycle.abort(
          new StreamFailure(StreamFault.CANCELLED, "The call that sends this stream has failed"));
    } else if (lifecycle.isWaiting()) {
      timeout = streams.runner().schedule(streams.subscribeTimeout(), this::onSubscribeTimeout);
    }
  }

  private void onSubscribeTimeout() {
    lifecycle.abortIfWaiting(
        new StreamFailure(
            StreamFault.UNREAD,
            "The service did not subscribe to the request stream within the timeout"));
  }

  @Override
  public void onStarted() {
    started = true;
    cancelTimeout();
    EdgeStats stats = edge;
    if (stats != null) {
      stats.streamOpened();
    }
  }

  @Override
  public void onDemand() {
    AttemptUpload progress = upload;
    if (progress != null) {
      progress.onDemand();
    }
  }

  @Override
  public void onElement() {
    AttemptUpload progress = upload;
    if (progress != null) {
      progress.onWaitEnded();
    }
    EdgeStats stats = edge;
    if (stats != null) {
      stats.streamElement();
    }
  }

  @Override
  public void onTerminated(@Nullable StreamFault fault) {
    cancelTimeout();
    AttemptUpload progress = upload;
    if (progress != null) {
      progress.onWaitEnded();
      if (fault != null && fault != StreamFault.CANCELLED) {
        progress.onProducerFailed();
      }
    }
    EdgeStats stats = edge;
    if (!started) {
      streams.runner().discard(source);
    } else if (stats != null) {
      stats.streamEnded(fault == null ? null : StreamFailures.ofArgument(fault));
    }
  }

  private void cancelTimeout() {
    Cancellable pending = timeout;
    if (pending != null) {
      pending.cancel();
    }
  }

  /**
   * Delegates to the codec of the latest attempt, which is the only one that can read the stream.
   */
  private static final class AttemptCodec implements ElementCodec {

    volatile ElementCodec current;

    AttemptCodec(ElementCodec initial) {
      this.current = initial;
    }

    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      return current.encode(element, allocator, maxBytes);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      return current.decode(bytes);
    }
  }
}
