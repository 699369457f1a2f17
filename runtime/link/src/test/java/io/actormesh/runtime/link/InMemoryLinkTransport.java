package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.Hello;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The transport of one node in an {@link InMemoryLinkNetwork}. */
final class InMemoryLinkTransport implements LinkTransport {

  private final InMemoryLinkNetwork network;
  private final LinkSettings settings;
  private final MembershipGate gate;
  private final InboundHandler handler;
  private final LinkStateListener stateListener;
  private final int port;
  private final Map<LinkPeer, InMemoryLink> links = new ConcurrentHashMap<>();
  private final Set<InMemoryCall> accepted = ConcurrentHashMap.newKeySet();
  private final Set<InMemoryStream> streams = ConcurrentHashMap.newKeySet();
  private volatile boolean draining;

  InMemoryLinkTransport(
      InMemoryLinkNetwork network,
      LinkSettings settings,
      MembershipGate gate,
      InboundHandler handler,
      LinkStateListener stateListener,
      int port) {
    this.network = network;
    this.settings = settings;
    this.gate = gate;
    this.handler = handler;
    this.stateListener = stateListener;
    this.port = port;
  }

  @Override
  public int boundPort() {
    return port;
  }

  @Override
  public Link to(LinkPeer peer) {
    return links.computeIfAbsent(peer, this::openLink);
  }

  @Override
  public void forget(LinkPeer peer) {
    InMemoryLink link = links.remove(peer);
    if (link != null) {
      network.executor().execute(() -> link.close(peer.name() + " has left the cluster"));
    }
  }

  @Override
  public CompletionStage<Void> drain() {
    draining = true;
    CompletableFuture<Void> announced = new CompletableFuture<>();
    network.deliver(
        () -> {
          network.goAway(this);
          announced.complete(null);
        });
    return announced;
  }

  @Override
  public CompletionStage<Void> close(Duration timeout) {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    long deadlineNanos = network.ticker().nowNanos() + timeout.toNanos();
    var unused = drain().thenRun(() -> closeWhenIdle(deadlineNanos, closed));
    return closed;
  }

  private void closeWhenIdle(long deadlineNanos, CompletableFuture<Void> closed) {
    boolean busy = !accepted.isEmpty() || !streams.isEmpty();
    if (busy && network.ticker().nowNanos() - deadlineNanos < 0) {
      var unused =
          network
              .executor()
              .schedule(() -> closeWhenIdle(deadlineNanos, closed), 1, TimeUnit.MILLISECONDS);
      return;
    }
    links.values().forEach(link -> link.close("the node is leaving the cluster"));
    network.remove(address(), this);
    network.breakConnections(address());
    closed.complete(null);
  }

  LinkSettings settings() {
    return settings;
  }

  InboundHandler handler() {
    return handler;
  }

  LinkStateListener stateListener() {
    return stateListener;
  }

  InMemoryLinkNetwork network() {
    return network;
  }

  String address() {
    return settings.self().get().nodeAddress();
  }

  boolean draining() {
    return draining;
  }

  HandshakeResponder receive(Hello hello) {
    return draining
        ? HandshakeResponder.reject(CloseReason.DRAINING, "the node is leaving the cluster")
        : HandshakeResponder.of(hello, settings, gate);
  }

  void onCallAccepted(InMemoryCall call) {
    accepted.add(call);
  }

  void onCallCompleted(InMemoryCall call) {
    accepted.remove(call);
  }

  /** Registers an argument or reply stream of a call that this node serves. */
  void onStreamOpened(InMemoryStream stream) {
    streams.add(stream);
  }

  void onStreamClosed(InMemoryStream stream) {
    streams.remove(stream);
  }

  /** Handles a peer's announcement that it is not accepting new calls. */
  void onGoAway(String peerAddress) {
    links.values().stream()
        .filter(link -> link.peer().nodeAddress().equals(peerAddress))
        .forEach(InMemoryLink::onGoAway);
  }

  void breakConnections(String nodeAddress, String reason) {
    boolean isThisNode = nodeAddress.equals(address());
    links.values().stream()
        .filter(link -> isThisNode || link.peer().nodeAddress().equals(nodeAddress))
        .forEach(link -> link.onBroken(LinkFailure.BROKEN, reason));
  }

  private InMemoryLink openLink(LinkPeer peer) {
    InMemoryLink link = new InMemoryLink(this, peer);
    network.executor().execute(link::dial);
    return link;
  }
}
