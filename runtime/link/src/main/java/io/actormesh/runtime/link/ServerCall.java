package io.actormesh.runtime.link;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.frame.CallHeader;
import io.actormesh.runtime.link.frame.Reassembly;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.actormesh.runtime.link.stream.StreamReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * An incoming call received over a connection. The first thread to complete the call wins a
 * compare-and-set, stores the result and then hands the call off to the connection's event loop.
 * Completion releases the payload if the handler did not take it.
 */
final class ServerCall extends InboundCall {

  /** The way in which a call was completed. */
  enum Outcome {
    REPLY,
    ERROR,
    STREAM,
    ACCEPTED,
    REFUSED
  }

  private static final int OPEN = 0;
  private static final int COMPLETED = 1;
  private static final Runnable RECALLED = new AlreadyRecalled();

  private static final AtomicIntegerFieldUpdater<ServerCall> STATE =
      AtomicIntegerFieldUpdater.newUpdater(ServerCall.class, "state");
  private static final AtomicReferenceFieldUpdater<ServerCall, @Nullable ByteBuf> PAYLOAD =
      AtomicReferenceFieldUpdater.newUpdater(ServerCall.class, ByteBuf.class, "payload");
  private static final AtomicReferenceFieldUpdater<ServerCall, @Nullable Runnable> LISTENER =
      AtomicReferenceFieldUpdater.newUpdater(ServerCall.class, Runnable.class, "listener");

  private final ServerConnection connection;
  private final CallHeader header;
  private volatile int state;

  @SuppressWarnings("UnusedVariable") // Accessed through the PAYLOAD field updater.
  private volatile @Nullable ByteBuf payload;

  @SuppressWarnings("UnusedVariable") // Accessed through the LISTENER field updater.
  private volatile @Nullable Runnable listener;

  private final int payloadBytes;

  /** The chunks received so far of an incomplete payload. Accessed only on the event loop. */
  @Nullable Reassembly reassembly;

  /** Whether the caller announced a streamed argument. */
  final boolean streamed;

  /**
   * The streamed argument of an admitted call. Set before the call is published to other threads.
   */
  @Nullable StreamReader argument;

  private Outcome outcome = Outcome.REFUSED;
  private Flow.@Nullable Publisher<ByteBuf> replyElements;
  private @Nullable ByteBuf reply;
  private @Nullable Refusal refusal;
  private LoadReport load = LoadReport.NONE;

  ServerCall(ServerConnection connection, CallHeader header, int payloadBytes, boolean streamed) {
    this.connection = connection;
    this.header = header;
    this.payloadBytes = payloadBytes;
    this.streamed = streamed;
  }

  long id() {
    return header.id();
  }

  boolean isOpen() {
    return state == OPEN;
  }

  /** Sets the payload. Must be called before the call is published to other threads. */
  void setPayload(ByteBuf fullPayload) {
    payload = fullPayload;
  }

  /**
   * Notifies the recall listeners that the caller has canceled the call or disconnected. Runs on
   * the event loop.
   */
  void notifyRecalled() {
    Runnable callback = LISTENER.getAndSet(this, RECALLED);
    if (callback != null && callback != RECALLED && isOpen()) {
      callback.run();
    }
  }

  Outcome outcome() {
    return outcome;
  }

  /**
   * Returns the encoded reply, or null, and transfers its ownership to the caller of this method.
   */
  @Nullable ByteBuf takeReply() {
    ByteBuf taken = reply;
    reply = null;
    return taken;
  }

  /**
   * Returns the streamed reply, or null. The caller of this method must subscribe to the stream.
   */
  Flow.@Nullable Publisher<ByteBuf> takeReplyElements() {
    Flow.Publisher<ByteBuf> taken = replyElements;
    replyElements = null;
    return taken;
  }

  Refusal refusal() {
    Refusal current = refusal;
    return current == null
        ? Refusal.of(RefusalReason.INTERNAL, "The call was rejected without a reason")
        : current;
  }

  LoadReport load() {
    return load;
  }

  @Override
  public OperationKey key() {
    return header.key();
  }

  @Override
  public int instance() {
    return header.instance();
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
  public byte[] copyPayload() {
    return ByteBufUtil.getBytes(requireNonNull(payload));
  }

  @Override
  public ByteBuf takePayload() {
    ByteBuf taken = PAYLOAD.getAndSet(this, null);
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
  public long deadlineNanos() {
    return header.deadlineNanos();
  }

  @Override
  public long arrivedNanos() {
    return header.arrivedNanos();
  }

  @Override
  public int attempt() {
    return header.attempt();
  }

  @Override
  public Priority priority() {
    return header.priority();
  }

  @Override
  public String caller() {
    return header.caller();
  }

  @Override
  public @Nullable CallingNode node() {
    return connection.node();
  }

  @Override
  public @Nullable TraceContext trace() {
    return header.trace();
  }

  @Override
  public @Nullable String identity() {
    return header.identity();
  }

  @Override
  public CallValues values() {
    return header.values();
  }

  @Override
  public ByteBufAllocator allocator() {
    return connection.allocator();
  }

  @Override
  public boolean reply(ByteBuf encoded, boolean error, LoadReport report) {
    if (!tryComplete()) {
      encoded.release();
      return false;
    }
    refusal = connection.tryChargeReply(this, encoded.readableBytes());
    if (refusal != null) {
      encoded.release();
      return finish(Outcome.REFUSED, report);
    }
    reply = encoded;
    return finish(error ? Outcome.ERROR : Outcome.REPLY, report);
  }

  @Override
  public boolean replyStream(Flow.Publisher<ByteBuf> elements, LoadReport report) {
    if (!tryComplete()) {
      RejectedStream.cancel(elements);
      return false;
    }
    replyElements = elements;
    return finish(Outcome.STREAM, report);
  }

  @Override
  public Flow.Publisher<ByteBuf> argument() {
    StreamReader elements = argument;
    return elements == null ? super.argument() : elements;
  }

  @Override
  public boolean replyLocal(Object value, boolean error, LoadReport report) {
    throw new IllegalStateException("A remote call requires an encoded reply");
  }

  @Override
  public boolean accept(LoadReport report) {
    return tryComplete() && finish(Outcome.ACCEPTED, report);
  }

  @Override
  public void reportDelivery() {
    connection.onCallDelivered(this);
  }

  @Override
  public boolean refuse(Refusal rejection, LoadReport report) {
    if (!tryComplete()) {
      return false;
    }
    refusal = rejection;
    return finish(Outcome.REFUSED, report);
  }

  @Override
  public void announceTimeout(String detail, boolean nested) {
    connection.announceTimeout(this, detail, nested);
  }

  @Override
  public void onRecall(Runnable callback) {
    Runnable previous = LISTENER.get(this);
    while (previous != RECALLED) {
      Runnable combined = previous == null ? callback : combine(previous, callback);
      if (LISTENER.compareAndSet(this, previous, combined)) {
        return;
      }
      previous = LISTENER.get(this);
    }
    callback.run();
  }

  private static Runnable combine(Runnable first, Runnable second) {
    return () -> {
      first.run();
      second.run();
    };
  }

  private boolean tryComplete() {
    boolean first = STATE.compareAndSet(this, OPEN, COMPLETED);
    if (!first) {
      connection.onDuplicateCompletion();
    }
    return first;
  }

  private boolean finish(Outcome result, LoadReport report) {
    ByteBuf untaken = PAYLOAD.getAndSet(this, null);
    if (untaken != null) {
      untaken.release();
    }
    outcome = result;
    load = report;
    connection.onCallCompleted(this);
    return true;
  }

  private static final class AlreadyRecalled implements Runnable {
    @Override
    public void run() {}
  }
}
