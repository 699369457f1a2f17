package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.memory.MemoryUsage;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The TCP transport for a node's links. It accepts connections as soon as it is started, and
 * connects to a peer when the link to that peer is first requested. Thread-safe.
 */
public final class NettyLinkTransport implements LinkTransport {

  private final LinkContext context;
  private final Acceptor acceptor;
  private final int port;
  private final Map<LinkPeer, NettyLink> links = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private NettyLinkTransport(LinkContext context, Acceptor acceptor) {
    this.context = context;
    this.acceptor = acceptor;
    this.port = acceptor.listen();
  }

  /**
   * Starts listening. Blocks until the port is bound, so it must not be called on an event loop.
   *
   * @throws java.io.UncheckedIOException if the port cannot be bound; the message includes the
   *     address
   */
  public static NettyLinkTransport start(
      LinkSettings settings,
      LinkEnvironment environment,
      MembershipGate gate,
      InboundHandler handler) {
    LinkContext context = new LinkContext(settings, environment);
    return new NettyLinkTransport(context, new Acceptor(context, gate, handler));
  }

  @Override
  public int boundPort() {
    return port;
  }

  @Override
  public Link to(LinkPeer peer) {
    NettyLink existing = links.get(peer);
    return existing == null ? links.computeIfAbsent(peer, this::newLink) : existing;
  }

  @Override
  public void forget(LinkPeer peer) {
    NettyLink link = links.remove(peer);
    if (link != null) {
      link.close(peer.name() + " (" + peer.nodeAddress() + ") has left the cluster");
    }
  }

  @Override
  public CompletionStage<Void> drain() {
    return acceptor.goAway(CloseReason.DRAINING);
  }

  /**
   * Replaces all connections after a certificate change. This node reopens its outbound connections
   * and requests that its callers reopen theirs. An old connection stays in use until its
   * replacement is established, and is kept if that fails. A caller that is no longer trusted
   * cannot start further calls on it.
   *
   * <p>In-flight calls and open streams finish on the old connection without a time limit, so an
   * infinite stream keeps the old connection and its certificate in use. The stage completes when
   * the request has been written to all callers.
   */
  public CompletionStage<Void> renew() {
    links.values().forEach(NettyLink::renew);
    return acceptor.renew();
  }

  /** Returns a warning with the reason for each link whose connection could not be renewed. */
  public List<String> warnings() {
    return links.values().stream().flatMap(link -> link.warnings().stream()).toList();
  }

  @Override
  public CompletionStage<Void> close(Duration timeout) {
    closed = true;
    acceptor.stopListening();
    return drain()
        .thenCompose(drained -> withTimeout(acceptor.whenIdle(), timeout))
        .thenCompose(idle -> closeAll());
  }

  private CompletionStage<Void> closeAll() {
    links.values().forEach(link -> link.close("the node is leaving the cluster"));
    links.clear();
    return acceptor.close();
  }

  /**
   * Returns a stage that completes when the given stage completes or the timeout expires, whichever
   * occurs first.
   */
  private CompletionStage<Void> withTimeout(CompletionStage<Void> stage, Duration timeout) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    var unusedStage = stage.thenAccept(result::complete);
    try {
      EventLoop loop = context.environment().loops().next();
      var unused =
          loop.schedule(() -> result.complete(null), timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException shutDown) {
      result.complete(null);
    }
    return result;
  }

  private NettyLink newLink(LinkPeer peer) {
    NettyLink link = new NettyLink(peer, context);
    if (closed) {
      link.close("the node is leaving the cluster");
    } else {
      link.dial();
    }
    return link;
  }

  /** Returns the usage of the memory budget that all links share. */
  public MemoryUsage memory() {
    return context.buffers().usage();
  }
}
