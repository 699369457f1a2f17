package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A link between two nodes of an {@link InMemoryLinkNetwork}. It simulates the behavior of a TCP
 * link: handshake, flow control, deadlines, recalls, silence detection and GOAWAY. Except for
 * {@link #send}, {@link #recall} and {@link #state}, all work runs on the network's executor.
 */
final class InMemoryLink implements Link {

  private static final long LIVENESS_CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final long RECONNECT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final InMemoryLinkTransport transport;
  private final InMemoryLinkNetwork network;
  private final LinkPeer peer;
  private final ArrayDeque<OutboundCall> waiting = new ArrayDeque<>();

  /**
   * The server side of each in-flight call. The value is null until the call reaches the server.
   */
  private final Map<OutboundCall, @Nullable InMemoryCall> inFlight = new HashMap<>();

  /** The open argument and reply streams. */
  private final Set<InMemoryStream> streams = new LinkedHashSet<>();

  private volatile LinkState state = LinkState.CONNECTING;
  private @Nullable InMemoryLinkTransport server;
  private @Nullable SilenceDetector silence;
  private String stateReason = "";
  private long firstDialNanos;

  InMemoryLink(InMemoryLinkTransport transport, LinkPeer peer) {
    this.transport = transport;
    this.network = transport.network();
    this.peer = peer;
  }

  LinkPeer peer() {
    return peer;
  }

  /** Returns the calling node as the server sees it. */
  CallingNode node() {
    LinkPeer self = transport.settings().self().get();
    return new CallingNode(self.name(), self.nodeAddress(), self.incarnation());
  }

  InMemoryLinkNetwork network() {
    return network;
  }

  /** Returns whether the network currently blocks all traffic on this link. */
  boolean isSilenced() {
    return network.isSilenced(transport.address(), peer.nodeAddress());
  }

  int maxPayloadBytes() {
    return transport.settings().limits().maxPayloadBytes();
  }

  long subscribeTimeoutNanos() {
    return transport.settings().streams().subscribeTimeout().toNanos();
  }

  /** Registers a new stream and returns it. Must be called on the network's executor. */
  InMemoryStream addStream(InMemoryStream stream) {
    streams.add(stream);
    return stream;
  }

  void removeStream(InMemoryStream stream) {
    streams.remove(stream);
  }

  private void failStreams(StreamFault fault, String cause) {
    List.copyOf(streams).forEach(stream -> stream.fail(fault, cause));
  }

  @Override
  public LinkState state() {
    return state;
  }

  @Override
  public void send(OutboundCall call) {
    network.executor().execute(() -> enqueue(call));
  }

  @Override
  public void recall(OutboundCall call) {
    call.recalled = true;
    network.executor().execute(() -> recallNow(call));
  }

  void dial() {
    firstDialNanos = network.ticker().nowNanos();
    network.deliver(this::handshake);
    long started = firstDialNanos;
    schedule(ConnectionDialer.FAILOVER_NANOS, () -> onSlowDial(started));
  }

  private void onSlowDial(long started) {
    if (server != null || started != firstDialNanos || !isAwaitingHandshake()) {
      return;
    }
    transitionTo(LinkState.SILENT, "the handshake has not completed yet");
    for (OutboundCall call : List.copyOf(waiting)) {
      if (call.canFailOver(false)) {
        waiting.remove(call);
        CallCompletion.failed(call, LinkFailure.NOT_CONNECTED, false, stateReason);
      }
    }
    schedule(ConnectionDialer.FAILOVER_NANOS, () -> onSlowDial(started));
  }

  private boolean isAwaitingHandshake() {
    return server == null && (state == LinkState.CONNECTING || state == LinkState.SILENT);
  }

  private void handshake() {
    if (state == LinkState.CLOSED || server != null) {
      return;
    }
    InMemoryLinkTransport target = network.node(peer.nodeAddress());
    long waited = network.ticker().nowNanos() - firstDialNanos;
    boolean withinConnectTimeout = waited < transport.settings().times().connectTimeout().toNanos();
    if (target != null
        && network.isSilenced(transport.address(), peer.nodeAddress())
        && withinConnectTimeout) {
      schedule(RECONNECT_DELAY_NANOS, this::handshake);
    } else if (target == null || !withinConnectTimeout) {
      markDown("no response from the peer");
    } else {
      onHandshakeResponse(target, target.receive(hello()), withinConnectTimeout);
    }
  }

  private Hello hello() {
    LinkSettings settings = transport.settings();
    LinkPeer self = settings.self().get();
    return new Hello(
        settings.oldestVersion(),
        settings.newestVersion(),
        settings.cluster(),
        self.name(),
        self.nodeAddress(),
        self.incarnation(),
        peer.nodeAddress(),
        peer.incarnation());
  }

  private void onHandshakeResponse(
      InMemoryLinkTransport target, HandshakeResponder response, boolean withinConnectTimeout) {
    if (response.rejection() == CloseReason.NOT_YET_IN_VIEW && withinConnectTimeout) {
      schedule(RECONNECT_DELAY_NANOS, this::handshake);
    } else if (response.rejection() != null) {
      markDown(response.rejection() + ": " + response.detail());
    } else {
      server = target;
      silence = new SilenceDetector(transport.settings().times(), network.ticker().nowNanos(), 0);
      transitionTo(LinkState.UP, "connected");
      schedule(LIVENESS_CHECK_INTERVAL_NANOS, this::checkLiveness);
      sendWaitingCalls();
    }
  }

  private void enqueue(OutboundCall call) {
    ByteBuf payload = call.takePayload();
    call.payload = payload;
    call.payloadBytes = payload == null ? 0 : payload.readableBytes();
    int maxBytes = transport.settings().limits().maxPayloadBytes();
    long remainingNanos = call.deadlineNanos() - network.ticker().nowNanos();
    if (remainingNanos <= 0) {
      CallCompletion.failed(
          call, LinkFailure.DEADLINE, false, "The deadline expired before the call was sent");
    } else if (call.recalled) {
      CallCompletion.refused(
          call,
          Refusal.of(RefusalReason.RECALLED, "The call was canceled before it was sent"),
          LoadReport.NONE);
    } else if (call.payloadBytes > maxBytes) {
      String detail =
          "Request size of "
              + call.payloadBytes
              + " bytes exceeds the limit of "
              + maxBytes
              + " bytes";
      CallCompletion.refused(
          call,
          Refusal.of(RefusalReason.TOO_LARGE, detail).withLimit("max-payload", maxBytes),
          LoadReport.NONE);
    } else if (server == null && !isAwaitingHandshake()) {
      CallCompletion.failed(call, unavailableFailure(), false, stateReason);
    } else if (waiting.size() >= transport.settings().limits().waitingCalls()) {
      call.limit = limit();
      CallCompletion.failed(
          call,
          LinkFailure.NO_CREDIT,
          false,
          waiting.size() + " calls are already waiting to be sent");
    } else {
      waiting.add(call);
      schedule(remainingNanos + CallerConnection.GRACE_NANOS, () -> onDeadline(call));
      sendWaitingCalls();
    }
  }

  private @Nullable LimitReached limit() {
    return server == null
        ? null
        : new LimitReached("link.credit.calls", server.settings().limits().creditCalls(), false);
  }

  private LinkFailure unavailableFailure() {
    boolean closed = state == LinkState.CLOSED || state == LinkState.DRAINING;
    return closed ? LinkFailure.CLOSED : LinkFailure.NOT_CONNECTED;
  }

  private void onDeadline(OutboundCall call) {
    if (call.completed) {
      return;
    }
    waiting.remove(call);
    InMemoryCall inboundCall = inFlight.remove(call);
    CallCompletion.failed(
        call, LinkFailure.DEADLINE, call.written, "No response from " + peer.name());
    if (inboundCall != null) {
      network.deliver(inboundCall::onRecalled);
    }
    sendWaitingCalls();
  }

  private void sendWaitingCalls() {
    InMemoryLinkTransport target = server;
    while (target != null
        && !waiting.isEmpty()
        && inFlight.size() < target.settings().limits().creditCalls()) {
      write(waiting.remove(), target);
    }
  }

  private void write(OutboundCall call, InMemoryLinkTransport target) {
    if (call.completed) {
      return;
    }
    ByteBuf payload = call.payload;
    call.payload = null;
    byte[] message = payload == null ? new byte[0] : ByteBufUtil.getBytes(payload);
    if (payload != null) {
      payload.release();
    }
    call.written = true;
    inFlight.put(call, null);
    network.deliver(() -> deliverCall(call, message, target));
  }

  private void deliverCall(OutboundCall call, byte[] message, InMemoryLinkTransport target) {
    boolean lost = target != server || isSilenced();
    if (lost || call.completed) {
      return;
    }
    InMemoryCall inboundCall = new InMemoryCall(target, this, call, message);
    inFlight.put(call, inboundCall);
    target.onCallAccepted(inboundCall);
    target.handler().onCall(inboundCall);
  }

  /**
   * Delivers the outcome of a call to the caller, or runs {@code onLost} if it cannot be delivered.
   * May be called from any thread.
   */
  void deliverOutcome(OutboundCall call, Runnable onDelivered, Runnable onLost) {
    network.deliver(
        () -> {
          if (!isSilenced() && inFlight.containsKey(call)) {
            inFlight.remove(call);
            onDelivered.run();
            sendWaitingCalls();
          } else {
            onLost.run();
          }
        });
  }

  private void recallNow(OutboundCall call) {
    if (!call.completed && !call.written && waiting.remove(call)) {
      CallCompletion.refused(
          call,
          Refusal.of(RefusalReason.RECALLED, "The call was canceled before it was sent"),
          LoadReport.NONE);
    } else {
      network.deliver(() -> deliverRecall(call));
    }
  }

  private void deliverRecall(OutboundCall call) {
    InMemoryCall inboundCall = inFlight.get(call);
    if (inboundCall != null && !isSilenced()) {
      inboundCall.onRecalled();
    }
  }

  private void checkLiveness() {
    SilenceDetector detector = silence;
    if (detector == null) {
      return;
    }
    if (!isSilenced()) {
      detector.onDataReceived(network.ticker().nowNanos());
    }
    SilenceDetector.Liveness liveness = detector.evaluate(network.ticker().nowNanos(), 0, true);
    boolean silent = liveness.isSilent();
    if (server != null) {
      transitionTo(
          silent ? LinkState.SILENT : LinkState.UP,
          silent ? "the peer stopped responding" : "the peer is responding again");
    }
    if (liveness == SilenceDetector.Liveness.DEAD) {
      onBroken(LinkFailure.SILENT, peer.name() + " stopped responding");
    } else {
      schedule(LIVENESS_CHECK_INTERVAL_NANOS, this::checkLiveness);
    }
  }

  /**
   * Handles a GOAWAY from the peer. Calls that have not yet reached the peer fail as not started.
   */
  void onGoAway() {
    if (server == null) {
      return;
    }
    server = null;
    transitionTo(LinkState.DRAINING, "the peer is not accepting new calls");
    for (OutboundCall call : List.copyOf(inFlight.keySet())) {
      if (inFlight.get(call) == null) {
        inFlight.remove(call);
        CallCompletion.failed(call, LinkFailure.CLOSED, false, stateReason);
      }
    }
    failWaiting(LinkFailure.CLOSED);
  }

  void onBroken(LinkFailure failure, String cause) {
    boolean dialing = isAwaitingHandshake();
    server = null;
    silence = null;
    boolean hadCalls = !inFlight.isEmpty();
    failStreams(streamFault(failure), cause);
    failInFlight(failure, cause);
    if (!dialing || hadCalls) {
      markDown(cause);
    }
  }

  private StreamFault streamFault(LinkFailure failure) {
    if (failure == LinkFailure.SILENT) {
      return StreamFault.SILENT;
    }
    return state == LinkState.DRAINING ? StreamFault.DRAINING : StreamFault.LOST;
  }

  void close(String cause) {
    transitionTo(LinkState.CLOSED, cause);
    server = null;
    silence = null;
    failStreams(StreamFault.LOST, cause);
    failInFlight(LinkFailure.CLOSED, cause);
    failWaiting(LinkFailure.CLOSED);
  }

  private void failInFlight(LinkFailure failure, String cause) {
    for (OutboundCall call : List.copyOf(inFlight.keySet())) {
      InMemoryCall inboundCall = inFlight.remove(call);
      CallCompletion.failed(call, failure, true, cause);
      if (inboundCall != null) {
        inboundCall.onRecalled();
      }
    }
  }

  private void markDown(String cause) {
    transitionTo(LinkState.DOWN, cause);
    failWaiting(LinkFailure.NOT_CONNECTED);
    if (state != LinkState.CLOSED) {
      schedule(RECONNECT_DELAY_NANOS, this::dial);
    }
  }

  private void failWaiting(LinkFailure failure) {
    OutboundCall call = waiting.poll();
    while (call != null) {
      CallCompletion.failed(call, failure, false, stateReason);
      call = waiting.poll();
    }
  }

  private void transitionTo(LinkState next, String cause) {
    LinkState before = state;
    if (before != LinkState.CLOSED && before != next) {
      state = next;
      stateReason = cause;
      transport.stateListener().onState(peer, before, next, cause);
    }
  }

  void schedule(long nanos, Runnable task) {
    var unused = network.executor().schedule(task, Math.max(0, nanos), TimeUnit.NANOSECONDS);
  }
}
