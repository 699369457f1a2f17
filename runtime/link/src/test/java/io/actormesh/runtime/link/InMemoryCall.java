package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The server side of a call on an {@link InMemoryLinkNetwork}. */
final class InMemoryCall extends InboundCall {

  private final InMemoryLinkTransport server;
  private final InMemoryLink link;
  private final OutboundCall call;
  private final long arrivedNanos;
  private final int payloadBytes;
  private final AtomicReference<@Nullable ByteBuf> payload;
  private final AtomicBoolean completed = new AtomicBoolean();
  private final RecallListener recall = new RecallListener();
  private final @Nullable InMemoryStream argument;

  InMemoryCall(InMemoryLinkTransport server, InMemoryLink link, OutboundCall call, byte[] message) {
    this.server = server;
    this.link = link;
    this.call = call;
    this.arrivedNanos = server.network().ticker().nowNanos();
    this.payloadBytes = message.length;
    this.payload = new AtomicReference<>(Unpooled.wrappedBuffer(message));
    Flow.Publisher<ByteBuf> elements = call.argument();
    this.argument = elements == null ? null : openStream(elements, false);
  }

  private InMemoryStream openStream(Flow.Publisher<ByteBuf> elements, boolean alwaysSubscribe) {
    InMemoryStream stream = new InMemoryStream(link, server, elements, alwaysSubscribe);
    server.onStreamOpened(stream);
    return link.addStream(stream);
  }

  OutboundCall outbound() {
    return call;
  }

  /** Cancels the call because the caller has withdrawn it or disconnected. */
  void onRecalled() {
    cancelArgument("The caller canceled the call");
    Runnable listener = recall.markRecalled();
    if (!completed.get()) {
      listener.run();
    }
  }

  @Override
  public OperationKey key() {
    return call.key();
  }

  @Override
  public int instance() {
    return call.instance();
  }

  @Override
  public boolean local() {
    return false;
  }

  @Override
  public Object localMessage() {
    throw new IllegalStateException("A remote call has no local message");
  }

  @Override
  public ByteBuf takePayload() {
    ByteBuf taken = payload.getAndSet(null);
    if (taken == null) {
      throw new IllegalStateException(
          "The payload has already been taken or the call has completed");
    }
    return taken;
  }

  @Override
  public int payloadBytes() {
    return payloadBytes;
  }

  @Override
  public Flow.Publisher<ByteBuf> argument() {
    InMemoryStream stream = argument;
    return stream == null ? super.argument() : stream;
  }

  private void cancelArgument(String reason) {
    InMemoryStream stream = argument;
    if (stream != null) {
      stream.fail(StreamFault.CANCELLED, reason);
    }
  }

  @Override
  public long deadlineNanos() {
    return call.deadlineNanos();
  }

  @Override
  public long arrivedNanos() {
    return arrivedNanos;
  }

  @Override
  public int attempt() {
    return call.attempt();
  }

  @Override
  public Priority priority() {
    return call.priority();
  }

  @Override
  public String caller() {
    return call.caller();
  }

  @Override
  public CallingNode node() {
    return link.node();
  }

  @Override
  public @Nullable TraceContext trace() {
    return call.trace();
  }

  @Override
  public @Nullable String identity() {
    return call.identity();
  }

  @Override
  public CallValues values() {
    return call.values();
  }

  @Override
  public ByteBufAllocator allocator() {
    return ByteBufAllocator.DEFAULT;
  }

  @Override
  public boolean reply(ByteBuf encoded, boolean error, LoadReport load) {
    byte[] copy = ByteBufUtil.getBytes(encoded);
    encoded.release();
    int maxBytes = server.settings().limits().maxPayloadBytes();
    if (copy.length > maxBytes) {
      String detail =
          "Reply size of " + copy.length + " bytes exceeds the limit of " + maxBytes + " bytes";
      return refuse(
          Refusal.of(RefusalReason.REPLY_TOO_LARGE, detail).withLimit("max-payload", maxBytes),
          load);
    }
    return complete(
            () -> CallCompletion.replied(call, Unpooled.wrappedBuffer(copy), error, load),
            InMemoryCall::noop)
        && startArgumentSubscribeTimeout();
  }

  @Override
  public boolean replyStream(Flow.Publisher<ByteBuf> elements, LoadReport load) {
    Runnable onLost = () -> RejectedStream.cancel(elements);
    Runnable onDelivered =
        () -> {
          InMemoryStream stream = openStream(elements, true);
          stream.startSubscribeTimeout();
          CallCompletion.repliedWithStream(call, stream, load);
        };
    if (complete(onDelivered, onLost)) {
      return startArgumentSubscribeTimeout();
    }
    server.network().executor().execute(onLost);
    return false;
  }

  private boolean startArgumentSubscribeTimeout() {
    InMemoryStream stream = argument;
    if (stream != null) {
      server.network().executor().execute(stream::startSubscribeTimeout);
    }
    return true;
  }

  @Override
  public boolean replyLocal(Object reply, boolean error, LoadReport load) {
    throw new IllegalStateException("A remote call requires an encoded reply");
  }

  @Override
  public boolean accept(LoadReport load) {
    return complete(() -> CallCompletion.accepted(call, load), InMemoryCall::noop);
  }

  @Override
  public boolean refuse(Refusal refusal, LoadReport load) {
    boolean first = complete(() -> CallCompletion.refused(call, refusal, load), InMemoryCall::noop);
    if (first) {
      server.network().executor().execute(() -> cancelArgument("The call was rejected"));
    }
    return first;
  }

  @Override
  public void onRecall(Runnable listener) {
    recall.add(listener);
  }

  private boolean complete(Runnable onDelivered, Runnable onLost) {
    if (!completed.compareAndSet(false, true)) {
      return false;
    }
    ByteBuf untaken = payload.getAndSet(null);
    if (untaken != null) {
      untaken.release();
    }
    // A closing server must wait for the delivery, as a socket sends its data before it closes.
    link.deliverOutcome(
        call,
        () -> {
          call.recordServerTimes(queuedMicros(), servedMicros());
          onDelivered.run();
          server.onCallCompleted(this);
        },
        () -> {
          onLost.run();
          server.onCallCompleted(this);
        });
    return true;
  }

  private static void noop() {}
}
