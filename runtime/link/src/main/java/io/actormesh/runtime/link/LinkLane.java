package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.tls.PeerIdentity;
import io.actormesh.throttle.share.SharedLimit;
import io.netty.buffer.ByteBuf;
import io.netty.util.internal.PlatformDependent;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A queue of outbound calls to one peer. A link has one lane per connection, and each caller always
 * uses the same lane. One event loop writes the queued calls to the lane's current connection,
 * which is replaced when it breaks or the peer sends GOAWAY. {@link #send}, {@link #recall}, {@link
 * #renew} and {@link #close} can be called from any thread; their work runs on the event loop.
 */
final class LinkLane implements OutboundCallOwner {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LinkLane.class);

  /** The number of queued calls at which a {@link BatchWindow} no longer defers the write. */
  private static final int MAX_DEFERRED_CALLS = 128;

  private final NettyLink link;
  private final LinkContext context;
  private final LoopResources resources;
  private final ConnectionDialer dialer;
  private final Queue<Object> inbox;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Runnable drain = this::drain;
  private final Runnable wakeIfNeeded = this::wakeIfNeeded;
  private final ArrayDeque<OutboundCall> waiting = new ArrayDeque<>();
  private final HeldCalls held;
  private final Set<CallerConnection> retiring = new HashSet<>();
  private @Nullable CallerConnection current;
  private volatile LinkState state = LinkState.CONNECTING;
  private String stateReason = "";

  /** The reason why a requested connection renewal failed, or null if there is no such failure. */
  private volatile @Nullable String renewalWarning;

  LinkLane(NettyLink link, LinkContext context, LoopResources resources) {
    this.link = link;
    this.context = context;
    this.resources = resources;
    this.held = new HeldCalls(context.limits(), this::rejectOverShare);
    this.dialer = new ConnectionDialer(this, context, resources);
    // The capacity covers the maximum number of waiting calls plus one recall for each call.
    this.inbox =
        PlatformDependent.newMpscQueue(Math.max(2048, context.limits().waitingCalls() * 2));
  }

  LinkPeer peer() {
    return link.peer();
  }

  String describePeer() {
    return link.peer().name() + " (" + link.peer().nodeAddress() + ")";
  }

  LinkState state() {
    return state;
  }

  boolean isPeerUnreachable() {
    return link.isPeerUnreachable();
  }

  void dial() {
    execute(dialer::dial);
  }

  /**
   * Replaces the connection. The current connection stays in use until the replacement is ready.
   * May be called from any thread.
   */
  void renew() {
    execute(this::renewNow);
  }

  /**
   * Returns a warning with the reason if the connection could not be renewed, or empty otherwise.
   */
  Optional<String> warning() {
    return Optional.ofNullable(renewalWarning);
  }

  /** Enqueues a call. May be called from any thread. */
  void send(OutboundCall call) {
    if (inbox.offer(call)) {
      if (!scheduled.get()) {
        wakeAfterBurst();
      }
    } else {
      execute(
          () ->
              CallCompletion.failed(
                  takeOwnership(call),
                  LinkFailure.NO_CREDIT,
                  false,
                  "The link's send queue is full"));
    }
  }

  /** Enqueues the cancellation of a call. May be called from any thread. */
  void recall(OutboundCall call) {
    call.recalled = true;
    if (inbox.offer(new Recall(call))) {
      wake();
    } else {
      execute(() -> recallNow(call));
    }
  }

  /** Closes the lane permanently and fails its calls. */
  void close(String reason) {
    execute(() -> closeNow(reason));
  }

  /** Wakes the event loop after the current thread has sent the other calls of its burst. */
  private void wakeAfterBurst() {
    if (LoopThreads.current() == null) {
      if (!DeferredWrites.deferCall(wakeIfNeeded) || inbox.size() >= MAX_DEFERRED_CALLS) {
        wake();
      }
    } else if (resources.loop().inEventLoop()) {
      wake();
    } else {
      DeferredWakeUps.submit(wakeIfNeeded, context.ticker().nowNanos());
    }
  }

  private void wakeIfNeeded() {
    if (!inbox.isEmpty()) {
      wake();
    }
  }

  private void wake() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      execute(drain);
    }
  }

  private void execute(Runnable task) {
    try {
      resources.loop().execute(task);
    } catch (RejectedExecutionException shutDown) {
      runAfterShutdown(task);
    }
  }

  /**
   * Runs the task and fails the queued calls on the current thread, because the event loops have
   * terminated.
   */
  private synchronized void runAfterShutdown(Runnable task) {
    state = LinkState.CLOSED;
    stateReason = "the event loops have been shut down";
    dialer.markStopped();
    task.run();
    drain();
  }

  private void drain() {
    scheduled.set(false);
    long now = context.ticker().nowNanos();
    Object next = inbox.poll();
    while (next != null) {
      if (next instanceof OutboundCall call) {
        dispatch(call, now);
      } else {
        recallNow(((Recall) next).call());
      }
      next = inbox.poll();
    }
    flush();
  }

  private void dispatch(OutboundCall call, long now) {
    takeOwnership(call);
    CallerConnection connection = current;
    if (now - call.deadlineNanos() >= 0) {
      CallCompletion.failed(
          call, LinkFailure.DEADLINE, false, "The deadline expired before the call was sent");
    } else if (call.recalled) {
      CallCompletion.refused(call, recalledBeforeSend(), LoadReport.NONE);
    } else if (call.payloadBytes > maxPayloadBytes()) {
      CallCompletion.refused(call, tooLarge(call), LoadReport.NONE);
    } else if (connection != null && waiting.isEmpty() && connection.isReady()) {
      write(connection, call, now);
    } else {
      enqueueWaiting(call);
    }
  }

  /** Takes ownership of a call and its payload. */
  private OutboundCall takeOwnership(OutboundCall call) {
    call.owner = this;
    ByteBuf payload = call.takePayload();
    call.payload = payload;
    call.payloadBytes = payload == null ? 0 : payload.readableBytes();
    return call;
  }

  private void enqueueWaiting(OutboundCall call) {
    if (!canWait()) {
      CallCompletion.failed(call, unusableFailure(), false, unusableDetail());
    } else if (waiting.size() >= context.limits().waitingCalls()) {
      call.limit = current == null || current.isStalled() ? null : current.blockingLimit();
      CallCompletion.failed(
          call,
          call.limit == null ? LinkFailure.NOT_CONNECTED : LinkFailure.NO_CREDIT,
          false,
          "Too many calls are waiting to be sent to " + describePeer() + ": " + waiting.size());
    } else {
      waiting.add(call);
      resources.wheel().add(call, call.deadlineNanos());
    }
  }

  private boolean canWait() {
    return current != null || state == LinkState.CONNECTING || state == LinkState.SILENT;
  }

  private LinkFailure unusableFailure() {
    boolean closed = state == LinkState.CLOSED || state == LinkState.DRAINING;
    return closed ? LinkFailure.CLOSED : LinkFailure.NOT_CONNECTED;
  }

  private String unusableDetail() {
    return "No connection to " + describePeer() + ": " + stateReason;
  }

  private int maxPayloadBytes() {
    CallerConnection connection = current;
    return connection == null ? context.limits().maxPayloadBytes() : connection.maxPayloadBytes();
  }

  private Refusal tooLarge(OutboundCall call) {
    return Refusal.of(
            RefusalReason.TOO_LARGE,
            "Request size of "
                + call.payloadBytes
                + " bytes exceeds the limit of "
                + maxPayloadBytes()
                + " bytes for "
                + describePeer())
        .withLimit("max-payload", maxPayloadBytes());
  }

  private static Refusal recalledBeforeSend() {
    return Refusal.of(RefusalReason.RECALLED, "The call was canceled before it was sent");
  }

  private void recallNow(OutboundCall call) {
    if (call.completed || call.owner == null) {
      return;
    }
    CallerConnection connection = call.connection;
    if (connection == null) {
      resources.wheel().remove(call);
      CallCompletion.refused(call, recalledBeforeSend(), LoadReport.NONE);
    } else {
      connection.recall(call);
    }
  }

  @Override
  public void onDeadline(OutboundCall call) {
    CallerConnection connection = call.connection;
    if (connection == null) {
      CallCompletion.failed(
          call,
          LinkFailure.DEADLINE,
          false,
          "Timed out waiting to send the call to "
              + describePeer()
              + (current == null || held.isEmpty()
                  ? ""
                  : current.shares().lastExceeded().reportRejection(context.ticker().nowNanos())));
    } else {
      connection.expire(call);
    }
  }

  /** Writes as many waiting calls as the connection accepts, and then flushes it. */
  void flush() {
    CallerConnection connection = current;
    if (connection == null) {
      return;
    }
    if (!held.isEmpty()) {
      writeHeld(connection, context.ticker().nowNanos());
    }
    if (!waiting.isEmpty()) {
      writeWaiting(connection, context.ticker().nowNanos());
    }
    connection.flush();
  }

  private void writeWaiting(CallerConnection connection, long now) {
    OutboundCall call = waiting.peek();
    while (call != null && (call.completed || connection.isReady())) {
      waiting.remove();
      if (!call.completed) {
        writeOne(connection, call, now);
      }
      call = waiting.peek();
    }
  }

  private void writeOne(CallerConnection connection, OutboundCall call, long now) {
    if (now - call.deadlineNanos() >= 0) {
      resources.wheel().remove(call);
      onDeadline(call);
    } else if (call.payloadBytes > connection.maxPayloadBytes()) {
      resources.wheel().remove(call);
      CallCompletion.refused(call, tooLarge(call), LoadReport.NONE);
    } else {
      write(connection, call, now);
    }
  }

  /**
   * Writes a call, or rejects it if the peer's certificate does not permit the peer to host the
   * target service.
   */
  private void write(CallerConnection connection, OutboundCall call, long now) {
    PeerIdentity peer = connection.identity();
    if (peer.limited() && !peer.mayActAs(call.key().service())) {
      resources.wheel().remove(call);
      String reason = describePeer() + " " + peer.hostingDeniedMessage(call.key().service()) + ".";
      CallCompletion.refused(
          call, Refusal.of(RefusalReason.UNKNOWN_SERVICE, reason), LoadReport.NONE);
    } else if (held.admit(call, connection.shares(), now)) {
      connection.write(call, now);
    } else if (!call.completed) {
      resources.wheel().add(call, call.deadlineNanos());
    }
  }

  private void writeHeld(CallerConnection connection, long now) {
    OutboundCall call;
    while (connection.isReady() && (call = held.poll(connection.shares(), now)) != null) {
      connection.write(call, now);
    }
  }

  private void rejectOverShare(OutboundCall call, SharedLimit limit) {
    resources.wheel().remove(call);
    call.limit = new LimitReached(limit.name(), limit.limit(), false);
    CallCompletion.failed(
        call,
        LinkFailure.NO_CREDIT,
        false,
        "The call exceeds its share of the credit of "
            + describePeer()
            + limit.reportRejection(context.ticker().nowNanos()));
  }

  private void failWaiting(LinkFailure failure, String reason) {
    held.returnTo(waiting);
    OutboundCall call = waiting.poll();
    while (call != null) {
      resources.wheel().remove(call);
      CallCompletion.failed(call, failure, false, reason);
      call = waiting.poll();
    }
  }

  /**
   * Renews the connection after the certificates of this node or the peer have changed, or before
   * it runs out of definition IDs. Runs on the event loop.
   */
  void renewNow() {
    if (current != null || dialer.isDialing()) {
      dialer.renew();
    }
  }

  /**
   * Reports the peer as silent while the connection attempt continues, and fails the calls that
   * another endpoint can serve. The other calls wait for the handshake, unless the cluster has
   * marked the peer as unreachable.
   */
  void onSlowDial() {
    if (current != null || !canWait()) {
      return;
    }
    transitionTo(LinkState.SILENT, "the handshake has not completed yet");
    held.returnTo(waiting);
    for (int remaining = waiting.size(); remaining > 0; remaining--) {
      OutboundCall call = waiting.remove();
      if (call.completed || isPeerUnreachable() || call.canFailOver(false)) {
        resources.wheel().remove(call);
        CallCompletion.failed(call, LinkFailure.NOT_CONNECTED, false, unusableDetail());
      } else {
        waiting.add(call);
      }
    }
  }

  /** Switches to a new connection whose handshake has succeeded. */
  void onOpen(CallerConnection connection) {
    dialer.onHandshakeSucceeded();
    held.returnTo(waiting);
    CallerConnection previous = current;
    current = connection;
    renewalWarning = null;
    if (previous != null) {
      retiring.add(previous);
      previous.retire();
    }
    context.environment().stateListener().onIdentity(peer(), connection.identity());
    context.observer().onConnected(peer());
    transitionTo(LinkState.UP, "connected");
    flush();
  }

  /**
   * Handles GOAWAY, which the peer sends when it is draining or wants the connection to be
   * replaced.
   */
  void onGoAway(CallerConnection connection, CloseReason reason) {
    retiring.add(connection);
    if (current != connection) {
      return;
    }
    current = null;
    if (reason == CloseReason.REPLACED) {
      transitionTo(LinkState.CONNECTING, "the peer requested a new connection");
      dialer.dial();
    } else {
      transitionTo(LinkState.DRAINING, "the peer is not accepting new calls");
      failWaiting(LinkFailure.CLOSED, describePeer() + " is not accepting new calls");
    }
  }

  void onSilenceChanged(CallerConnection connection) {
    if (connection == current) {
      boolean silent = connection.isSilent();
      transitionTo(
          silent ? LinkState.SILENT : LinkState.UP,
          silent ? "the peer stopped responding" : "the peer is responding again");
      flush();
    }
  }

  /**
   * Handles a closed connection. In-flight calls are failed by the connection, not by this method.
   */
  void onClosed(CallerConnection connection, String reason) {
    context.observer().onDisconnected(peer(), reason);
    boolean drained = retiring.remove(connection) && state == LinkState.DRAINING;
    if (connection == current) {
      current = null;
      renewalWarning = null;
      if (dialer.isDialing()) {
        transitionTo(LinkState.CONNECTING, reason);
      } else {
        redialLater(reason);
      }
    } else if (drained && retiring.isEmpty()) {
      redialLater(reason);
    } else {
      dialer.onClosed(connection, reason);
    }
  }

  /**
   * Schedules a reconnect after a connection failure. If a renewal failed, the existing connection
   * stays in use.
   */
  void redialLater(String reason) {
    if (state == LinkState.CLOSED) {
      return;
    }
    if (current == null) {
      transitionTo(LinkState.DOWN, reason);
      failWaiting(LinkFailure.NOT_CONNECTED, unusableDetail());
    } else {
      warnRenewalFailed(reason);
    }
    dialer.redialLater();
  }

  private void warnRenewalFailed(String reason) {
    String text =
        "Failed to renew the connection to "
            + describePeer()
            + ", so the old connection and its old certificates stay in use: "
            + reason
            + ".";
    if (renewalWarning == null) {
      LOG.warn("{} Retrying until the renewal succeeds.", text);
    }
    renewalWarning = text;
  }

  private void closeNow(String reason) {
    if (state == LinkState.CLOSED) {
      return;
    }
    transitionTo(LinkState.CLOSED, reason);
    renewalWarning = null;
    dialer.stop();
    failWaiting(LinkFailure.CLOSED, reason);
    CallerConnection connection = current;
    current = null;
    if (connection != null) {
      connection.close(LinkFailure.CLOSED, CloseReason.SHUTDOWN, reason);
    }
    for (CallerConnection old : Set.copyOf(retiring)) {
      old.close(LinkFailure.CLOSED, CloseReason.SHUTDOWN, reason);
    }
  }

  private void transitionTo(LinkState next, String reason) {
    if (state != LinkState.CLOSED && state != next) {
      state = next;
      stateReason = reason;
      link.onLaneStateChanged(reason);
    }
  }

  private record Recall(OutboundCall call) {}
}
