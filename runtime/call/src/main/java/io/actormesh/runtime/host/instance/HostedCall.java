package io.actormesh.runtime.host.instance;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.host.instance.ReplySender.SendResult;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.refusal.RelayedFailures;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.throttle.Limiter;
import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Future;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * A call on the serving node, from admission to completion. The thread that wins a {@link
 * CallState} transition performs all actions of that transition, so the payload, the queue capacity
 * and the permit are each released exactly once.
 *
 * <p>This class implements {@link Runnable} so that it can serve as the callback for cancellation
 * by the caller.
 */
public final class HostedCall<C> extends AdmittedCall<C> implements Runnable, RequestOrigin {

  private static final VarHandle STATE;
  private static final VarHandle ANSWERED;

  static {
    try {
      STATE = MethodHandles.lookup().findVarHandle(HostedCall.class, "state", CallState.class);
      ANSWERED = MethodHandles.lookup().findVarHandle(HostedCall.class, "answered", boolean.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /**
   * The encoded message, or the message object for a local call. It is owned by the thread that
   * moves the call out of the {@code QUEUED} state.
   */
  private @Nullable Object body;

  private volatile CallState state = CallState.QUEUED;

  // The following non-volatile fields are written before the operation that publishes them: table
  // and slot before the call is inserted into the table, and the others before the state becomes
  // STARTED.
  private InstanceCalls.@Nullable Table<C> table;
  private int slot;
  private long startedNanos;
  private @Nullable CallContext context;
  private @Nullable ReplyRef replyRef;
  private volatile @Nullable HostedStream requestStream;
  private volatile @Nullable HostedStream replyStream;
  private volatile @Nullable Future<?> pendingReply;
  private volatile boolean replySent;
  private volatile boolean abandoned;
  private @Nullable MeshSpan span;

  /** The actor whose handler returned without completing this call. Only that actor writes it. */
  private @Nullable Object actor;

  private volatile @Nullable PendingFailure pendingFailure;

  /** The exception after which the actor lost its state while this call was open, or null. */
  private volatile @Nullable Class<?> actorFailure;

  /** The guard of a deduplicated call. It is set before the behavior receives the message. */
  private @Nullable ReplyGuard guard;

  /** Whether an extra actor runs this call. It is set before the call starts. */
  boolean inExtraActor;

  /** Whether the service has sent a reply or a failure, even if the caller no longer waited. */
  volatile boolean answered;

  /** The timeout that was last announced to the caller, or null. Only the sweep accesses it. */
  @Nullable Refusal announcedTimeout;

  /** A failure that takes effect at the given time unless the call has been answered. */
  private record PendingFailure(Refusal refusal, long dueNanos) {}

  HostedCall(InboundCall inbound, OperationBinding<C> binding, Instance<C> instance) {
    super(inbound, binding, instance);
  }

  /**
   * Takes ownership of the message after the call has been admitted. This must happen before a
   * one-way call is accepted, because the link then releases any payload that it still holds.
   */
  void takeMessage() {
    body = inbound.local() ? inbound.localMessage() : inbound.takePayload();
  }

  public CallState state() {
    return state;
  }

  @Override
  public boolean ended() {
    CallState current = state;
    return current != CallState.QUEUED && current != CallState.STARTED;
  }

  /**
   * Returns whether this call has ended and is not overdue. An overdue call has ended for its
   * caller, but the service may still be processing it.
   */
  public boolean isFinished() {
    return ended() && state != CallState.OVERDUE;
  }

  /** Returns whether the reply is being sent, in which case {@link #replyStream} is not set yet. */
  public boolean isSendingReply() {
    return state == CallState.COMPLETED && !replySent && !oneWay();
  }

  /** Returns whether the operation replies with a stream. */
  public boolean streamsReply() {
    return binding.streamsReply();
  }

  /** Returns the reply stream, or null if the service has not replied with a stream. */
  public @Nullable HostedStream replyStream() {
    return replyStream;
  }

  void setSlot(InstanceCalls.Table<C> newTable, int newSlot) {
    table = newTable;
    slot = newSlot;
  }

  InstanceCalls.Table<C> table() {
    return requireNonNull(table);
  }

  int slot() {
    return slot;
  }

  /** Returns the call context, which is available only after the call has started. */
  @Override
  public CallContext context() {
    return requireNonNull(context);
  }

  @Override
  public boolean isAwaited() {
    return state == CallState.STARTED && !oneWay() && !isExpired(instance.nowNanos());
  }

  @Override
  public boolean isAnswered() {
    Future<?> reply = pendingReply;
    return answered || state == CallState.COMPLETED || (reply != null && reply.isDone());
  }

  @Override
  public boolean isAbandoned() {
    return abandoned;
  }

  /**
   * Records the future that will answer this call. Its other callbacks can run before the one that
   * sends the reply, and must not inherit the deadline either.
   */
  public void setPendingReply(Future<?> reply) {
    pendingReply = reply;
  }

  /** Returns the start time, which is valid only after the call has started. */
  public long startedNanos() {
    return startedNanos;
  }

  /**
   * Starts the server span. If tracing is enabled, this must be called before {@link #newContext},
   * which reads the span.
   */
  void startSpan(Tracing tracing, String service, long nowNanos) {
    span = ServeSpan.start(tracing, inbound, service, instance.id(), nowNanos - arrivedNanos());
  }

  /** Returns the server span, or null if this call is not traced. */
  @Override
  public @Nullable MeshSpan span() {
    return span;
  }

  /**
   * Claims this call for the instance's thread and marks it as started. Returns false if the call
   * is no longer queued.
   */
  boolean start(CallContext callContext, long nowNanos) {
    startedNanos = nowNanos;
    context = callContext;
    replyRef = oneWay() ? null : new ReplyRef(instance.refProvider(), this);
    boolean started = STATE.compareAndSet(this, CallState.QUEUED, CallState.STARTED);
    // The call of a keyed service still has to pass the mailbox of its entity.
    if (started && !instance.acceptsOnDelivery()) {
      onDelivered();
    }
    return started;
  }

  /**
   * Decodes the request message and releases the payload. Must be called only once, by the thread
   * that started the call.
   */
  public C message() {
    return binding.message(
        requireNonNull(body),
        replyRef == null ? null : replyRef.typed(),
        openRequestStream(),
        maxPayload());
  }

  /** Returns the message of this call. If it cannot be decoded, fails the call and returns null. */
  public @Nullable C decode() {
    try {
      return message();
    } catch (CodecException e) {
      return failUndecodable(String.valueOf(e.getMessage()));
    } catch (StackOverflowError e) {
      return failUndecodable(
          "the message has a cycle or is nested too deeply (StackOverflowError); declare back"
              + " references transient");
    } catch (RuntimeException | LinkageError e) {
      return failUndecodable(RefusalMessages.describe(e));
    }
  }

  private @Nullable C failUndecodable(String detail) {
    fail(Refusal.of(RefusalReason.NOT_READABLE, detail), Limiter.Outcome.IGNORED);
    return null;
  }

  private @Nullable Source<Object, NotUsed> openRequestStream() {
    if (!binding.hasRequestStream()) {
      return null;
    }
    HostedStream opened = instance.streams().openRequestStream(this);
    requestStream = opened;
    if (ended()) {
      opened.onCallFailed();
    }
    return instance.streams().requestSource(opened, binding, inbound, requireNonNull(body));
  }

  /** Records that the service has requested an element of the request stream. */
  void onStreamDemand() {
    if (upload != null && upload.onDemand()) {
      instance.running().onUploadStarted(this, instance.nowNanos());
    }
  }

  /** Records that the request stream has delivered an element or has ended. */
  void onStreamWaitEnded() {
    if (upload != null) {
      upload.onWaitEnded();
    }
  }

  /** Rejects this call if it is still queued. Returns true if the call was rejected. */
  boolean rejectIfQueued(CallState newState, Refusal refusal) {
    if (!dropIfQueued(newState, refusal.reason())) {
      return false;
    }
    long queuedNanos = instance.nowNanos() - arrivedNanos();
    inbound.recordTimes(queuedNanos, 0);
    instance.traceRejected(inbound, queuedNanos, refusal);
    var unused = inbound.refuse(instance.actors().withAdvice(refusal), loadReport());
    return true;
  }

  /**
   * Drops this call if it is still queued. Returns true if the call was dropped. No rejection is
   * sent, so this method can also be used for one-way calls that were already accepted.
   */
  boolean dropIfQueued(CallState newState, RefusalReason reason) {
    if (!STATE.compareAndSet(this, CallState.QUEUED, newState)) {
      return false;
    }
    if (body instanceof ByteBuf payload) {
      payload.release();
    }
    body = null;
    instance.onRemovedFromQueue(this, reason);
    return true;
  }

  /**
   * Fails this call if it has started and has no reply yet. If the call is overdue, this method
   * only releases its permit.
   */
  public void fail(Refusal refusal, Limiter.Outcome outcome) {
    if (oneWay()) {
      // The guard may delay the failure, and the end of the handler must not acknowledge the call.
      answered = true;
    }
    if (guard != null && guard.onFailure(refusal)) {
      return;
    }
    if (failIfStarted(refusal, CallState.FAILED)) {
      release(outcome);
    } else {
      releaseIfOverdue(outcome);
    }
  }

  /** Records that the handler of an actor has returned without completing this call. */
  public void awaitReplyFrom(Object handlingActor) {
    actor = handlingActor;
  }

  /** Records that the actor has dropped this call without an effect, and will run it again. */
  public void onWithdrawn() {
    actor = null;
    pendingReply = null;
  }

  /** Returns whether {@link #awaitReplyFrom} was invoked for an actor. Runs on that actor. */
  public boolean isAwaitingReplyFrom(Object handlingActor) {
    return handlingActor.equals(actor);
  }

  /** Records that the actor has lost its state, and possibly this call's reply reference. */
  public void onActorFailed(Class<?> exception) {
    actorFailure = exception;
  }

  @Nullable Class<?> actorFailure() {
    return actorFailure;
  }

  /** Returns whether this call is still open although its actor has failed. */
  public boolean isOrphaned() {
    return actorFailure != null && !isFinished();
  }

  public int instanceId() {
    return instance.id();
  }

  /** Hands an open call of a failed actor over to its successor. Returns false for other calls. */
  public boolean tryAdopt(Object successor) {
    boolean orphaned = isOrphaned();
    if (orphaned) {
      actor = successor;
    }
    return orphaned;
  }

  /** Returns the reply reference, or null if this call is one-way or has not started. */
  public @Nullable ReplyRef replyRef() {
    return replyRef;
  }

  /**
   * Fails this call unless it is answered within a grace period. The period is limited to half of
   * the call's remaining time, so that the caller receives the cause instead of a timeout. Only the
   * first invocation has an effect.
   */
  public void failUnlessAnswered(Refusal refusal, long nowNanos, long graceNanos) {
    if (pendingFailure == null) {
      long delayNanos = Math.min(graceNanos, timeLeftNanos(nowNanos) / 2);
      pendingFailure = new PendingFailure(refusal, nowNanos + delayNanos);
    }
  }

  /** Fails this call if the grace period of {@link #failUnlessAnswered} has elapsed. */
  void failIfGracePeriodElapsed(long nowNanos) {
    PendingFailure pending = pendingFailure;
    if (pending != null && nowNanos - pending.dueNanos() >= 0) {
      fail(pending.refusal(), Limiter.Outcome.IGNORED);
    }
  }

  /**
   * Marks this call as overdue and sends the failure to the caller, if it has started and has no
   * reply yet. The reply reference remains resolvable, including from other nodes, so that a late
   * reply can signal that the service has finished.
   */
  boolean markOverdue(Refusal refusal) {
    if (!failIfStarted(refusal, CallState.OVERDUE)) {
      return false;
    }
    if (replyRef != null) {
      abandoned = true;
      replyRef.onCallOverdue();
    }
    return true;
  }

  /**
   * Releases the permit of this call if it is overdue. Invoked when the service sends a late reply
   * or when a reply is no longer expected.
   */
  public void releaseIfOverdue(Limiter.Outcome outcome) {
    if (STATE.compareAndSet(this, CallState.OVERDUE, CallState.FAILED)) {
      release(outcome);
    }
  }

  private boolean failIfStarted(Refusal refusal, CallState newState) {
    if (!STATE.compareAndSet(this, CallState.STARTED, newState)) {
      return false;
    }
    instance.observer().onFailed(refusal.reason(), inbound.priority(), recordServiceTime());
    binding.downstreamOverload().onFailure(instance.nowNanos());
    if (!promised()) {
      var unused = inbound.refuse(refusal, loadReport());
    }
    failRequestStream();
    ServeSpan.end(span, refusal, false);
    return true;
  }

  public @Nullable ReplyGuard guard() {
    return guard;
  }

  public void setGuard(ReplyGuard newGuard) {
    guard = newGuard;
  }

  /** Handles a message sent to the reply reference. */
  public void reply(Object message) {
    Refusal relayed = RelayedFailures.toRefusal(message, handlesEvent());
    if (relayed != null) {
      relay(relayed);
    } else if (guard == null || !guard.onReply(message)) {
      complete(message);
    }
  }

  /** Fails this call with a failure that the service has sent instead of a reply. */
  void relay(Refusal refusal) {
    // A nested call inherits the deadline, so its timeout races with the sweep. Both must give the
    // caller the same result.
    boolean timedOut =
        refusal.nested()
            && refusal.reason() == RefusalReason.FAILED
            && isExpired(instance.nowNanos());
    fail(timedOut ? DeadlineSweep.timeoutOf(this) : refusal, Limiter.Outcome.IGNORED);
  }

  /** Records whether an entity stores an event, by which a workflow recognizes a read. */
  public void onDecided(boolean storesEvents) {
    inbound.setUnchanged(!storesEvents && delivery() != null);
  }

  /** Completes the call with the reply of an earlier call that had the same idempotency key. */
  public void replay(Object message) {
    inbound.markReplayed();
    complete(message);
  }

  /** Completes the call with the first reply. Later replies are counted and discarded. */
  public void complete(Object message) {
    if (!STATE.compareAndSet(this, CallState.STARTED, CallState.COMPLETED)) {
      boolean duplicate = state == CallState.COMPLETED;
      instance.onExtraReply(duplicate);
      if (duplicate && !oneWay()) {
        binding.replySender().warnOfDuplicateReply(instance.service());
      }
      StreamReplies.discard(message, instance.streams());
      releaseIfOverdue(Limiter.Outcome.SUCCESS);
      return;
    }
    long serviceNanos = recordServiceTime();
    long now = startedNanos + serviceNanos;
    binding.lateCallDetector().recordServiceTime(serviceNanos(startedNanos, now), now);
    SendResult sent = send(message);
    if (sent.refusal() != null || sent.error()) {
      binding.downstreamOverload().onFailure(instance.nowNanos());
    }
    if (sent.refusal() != null) {
      instance.observer().onFailed(sent.refusal().reason(), inbound.priority(), serviceNanos);
      failRequestStream();
    } else {
      instance.observer().onReplied(serviceNanos, sent.error());
    }
    HostedStream stream = requestStream;
    if (stream != null) {
      stream.onCallReplied();
    }
    ServeSpan.end(span, sent.refusal(), sent.error());
    release(Limiter.Outcome.SUCCESS);
  }

  private SendResult send(Object reply) {
    if (oneWay() && !(reply instanceof StatusReply<?> status && status.isError())) {
      accept();
      return SendResult.REPLY;
    }
    try {
      SendResult sent =
          binding
              .replySender()
              .send(inbound, reply, instance.streams(), maxReplyBytes(), loadReport());
      replyStream = sent.stream();
      return sent;
    } finally {
      replySent = true;
    }
  }

  private void failRequestStream() {
    HostedStream stream = requestStream;
    if (stream != null) {
      stream.onCallFailed();
    }
  }

  /**
   * Completes a one-way call after the behavior has returned and any write or pending stage that it
   * started has finished.
   */
  public void completeOneWay() {
    Future<?> pending = pendingReply;
    if (pending != null && !pending.isDone()) {
      return;
    }
    if (promised() && guard == null) {
      completeAccepted();
    } else if (ANSWERED.compareAndSet(this, false, true)) {
      reply(Done.getInstance());
    }
  }

  private void completeAccepted() {
    if (STATE.compareAndSet(this, CallState.STARTED, CallState.COMPLETED)) {
      instance.observer().onReplied(recordServiceTime(), false);
      ServeSpan.end(span, null, false);
      release(Limiter.Outcome.SUCCESS);
    }
  }

  /** Ends a one-way call with its function's exception, which the caller has logged. */
  public void failOneWay(Throwable cause) {
    answered = true;
    if (promised() && guard == null) {
      fail(RefusalMessages.failed(cause), Limiter.Outcome.IGNORED);
    } else {
      FailureReplies.sendWithoutLog(this, cause);
    }
  }

  /** Registers this call to be notified if the caller cancels it. */
  void listenForCancellation() {
    inbound.onRecall(this);
  }

  /** Handles cancellation by the caller or the loss of the caller's connection. */
  @Override
  public void run() {
    boolean wasQueued =
        rejectIfQueued(
            CallState.CANCELLED,
            Refusal.of(
                RefusalReason.RECALLED,
                "the call was canceled while it was queued; the call did not run"));
    if (!wasQueued && state == CallState.STARTED) {
      // The retry of a deduplicated call receives the outcome of this one, so it must continue.
      abandoned = guard == null && !oneWay();
      failRequestStream();
    }
  }

  /** Creates the context in which this call runs. Calls made on its behalf inherit the context. */
  CallContext newContext(String service, boolean keyed, long deadlineNanos) {
    // An entity's calls depend on its state, so a redelivery does not reproduce them.
    DeliveryTag delivery = keyed ? null : inbound.values().delivery();
    return new CallContext(
        service,
        binding.name(),
        inbound.caller(),
        inbound.priority(),
        deadlineNanos,
        inbound.attempt(),
        span == null ? inbound.trace() : span.trace(),
        inbound.identity(),
        inbound.values().baggage(),
        inbound
            .values()
            .inherited()
            .withChain(
                chain().isEmpty()
                    ? binding.newChain(service, arrivedNanos())
                    : chain().followedBy(binding.chain(service))),
        new NestedCalls(delivery == null ? null : DeliveryScope.within(delivery), upload));
  }

  /**
   * Records the queue time and the service time on the inbound call, and returns the service time
   * in nanoseconds.
   */
  private long recordServiceTime() {
    long now = instance.nowNanos();
    long nanos = now - startedNanos;
    inbound.recordTimes(startedNanos - arrivedNanos(), nanos);
    long serviceNanos = serviceNanos(startedNanos, now);
    instance.onServed(binding, now - serviceNanos, serviceNanos);
    return nanos;
  }

  private void release(Limiter.Outcome outcome) {
    if (replyRef != null) {
      replyRef.onCallEnded();
    }
    instance.onCallFinished(this, outcome);
  }
}
