package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a rejected local call that keeps the header but not the message. An expired call stays
 * in its instance's queue until it reaches the head of the queue, so this copy replaces the call to
 * let a large message be garbage-collected.
 */
final class RefusedCall extends OutboundCall {

  private final OperationKey key;
  private final int instance;
  private final long deadlineNanos;
  private final int attempt;
  private final Priority priority;
  private final String caller;
  private final @Nullable TraceContext trace;
  private final @Nullable String identity;
  private final CallValues values;
  private final int messageBytes;

  RefusedCall(OutboundCall call) {
    this.key = call.key();
    this.instance = call.instance();
    this.deadlineNanos = call.deadlineNanos();
    this.attempt = call.attempt();
    this.priority = call.priority();
    this.caller = call.caller();
    this.trace = call.trace();
    this.identity = call.identity();
    this.values = call.values();
    this.messageBytes = call.messageBytes();
  }

  @Override
  public OperationKey key() {
    return key;
  }

  @Override
  public int instance() {
    return instance;
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public Priority priority() {
    return priority;
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public @Nullable TraceContext trace() {
    return trace;
  }

  @Override
  public @Nullable String identity() {
    return identity;
  }

  @Override
  public CallValues values() {
    return values;
  }

  @Override
  public int messageBytes() {
    return messageBytes;
  }

  @Override
  public ByteBuf takePayload() {
    throw alreadyRejected();
  }

  @Override
  public Object localMessage() {
    throw alreadyRejected();
  }

  @Override
  protected void onReply(ByteBuf payload, boolean error, LoadReport load) {
    throw alreadyRejected();
  }

  @Override
  protected void onLocalReply(Object reply, boolean error, LoadReport load) {
    throw alreadyRejected();
  }

  @Override
  protected void onAccepted(LoadReport load) {
    throw alreadyRejected();
  }

  @Override
  protected void onRefused(Refusal refusal, LoadReport load) {
    throw alreadyRejected();
  }

  @Override
  protected void onFailed(LinkFailure failure, boolean mayHaveRun, String detail) {
    throw alreadyRejected();
  }

  private static IllegalStateException alreadyRejected() {
    return new IllegalStateException("The call has already been rejected");
  }
}
