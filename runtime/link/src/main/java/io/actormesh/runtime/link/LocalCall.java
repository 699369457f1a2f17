package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/** An in-process call. A compare-and-set ensures that only the first completion takes effect. */
final class LocalCall extends InboundCall {

  private static final AtomicIntegerFieldUpdater<LocalCall> ENDED =
      AtomicIntegerFieldUpdater.newUpdater(LocalCall.class, "ended");

  private OutboundCall call;
  private final long arrivedNanos;
  private final RecallListener recall = new RecallListener();
  private volatile int ended;

  LocalCall(OutboundCall call, long arrivedNanos) {
    this.call = call;
    this.arrivedNanos = arrivedNanos;
  }

  /** Notifies the recall listeners that the caller has canceled the call. */
  void notifyRecalled() {
    Runnable listener = recall.markRecalled();
    if (ended == 0) {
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
    return true;
  }

  @Override
  public Object localMessage() {
    return call.localMessage();
  }

  @Override
  public ByteBuf takePayload() {
    throw new IllegalStateException("A local call has no encoded payload");
  }

  @Override
  public int payloadBytes() {
    return 0;
  }

  @Override
  public int messageBytes() {
    return call.messageBytes();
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
    return PooledByteBufAllocator.DEFAULT;
  }

  @Override
  public boolean reply(ByteBuf payload, boolean error, LoadReport load) {
    try {
      if (tryComplete()) {
        CallCompletion.replied(call, payload, error, load);
        return true;
      }
      return false;
    } finally {
      payload.release();
    }
  }

  @Override
  public boolean replyLocal(Object reply, boolean error, LoadReport load) {
    if (!tryComplete()) {
      return false;
    }
    CallCompletion.repliedLocally(call, reply, error, load);
    return true;
  }

  @Override
  public boolean accept(LoadReport load) {
    if (!tryComplete()) {
      return false;
    }
    CallCompletion.accepted(call, load);
    return true;
  }

  @Override
  public void reportDelivery() {
    if (ended == 0) {
      call.onDelivered();
    }
  }

  @Override
  public boolean refuse(Refusal refusal, LoadReport load) {
    if (!tryComplete()) {
      return false;
    }
    CallCompletion.refused(call, refusal, load);
    if (call.messageBytes() > 0) {
      call = new RefusedCall(call);
    }
    return true;
  }

  @Override
  public void onRecall(Runnable listener) {
    recall.add(listener);
  }

  private boolean tryComplete() {
    boolean first = ENDED.compareAndSet(this, 0, 1);
    if (first) {
      call.recordServerTimes(queuedMicros(), servedMicros());
      call.replayed = isReplayed();
      call.unchanged = isUnchanged();
    }
    return first;
  }
}
