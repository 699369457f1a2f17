package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory network whose transports communicate without sockets. All work runs on a single
 * executor, so a test can run a mesh in virtual time by supplying a manually advanced executor and
 * ticker. Faults are injected by node address.
 */
public final class InMemoryLinkNetwork {

  private final ScheduledExecutorService executor;
  private final Ticker ticker;
  private final Map<String, InMemoryLinkTransport> nodes = new ConcurrentHashMap<>();
  private final Map<String, Boolean> silenced = new ConcurrentHashMap<>();
  private final AtomicInteger ports = new AtomicInteger(1);
  private volatile Duration delay = Duration.ZERO;

  /**
   * Creates an empty network.
   *
   * @param executor the single-threaded executor for all deliveries and timeouts; the network does
   *     not shut it down
   * @param ticker the time source for deadlines
   */
  public InMemoryLinkNetwork(ScheduledExecutorService executor, Ticker ticker) {
    this.executor = executor;
    this.ticker = ticker;
  }

  /** Adds a node and returns its transport. The port in the settings is ignored. */
  public LinkTransport join(
      LinkSettings settings,
      MembershipGate gate,
      InboundHandler handler,
      LinkStateListener stateListener) {
    InMemoryLinkTransport node =
        new InMemoryLinkTransport(
            this, settings, gate, handler, stateListener, ports.getAndIncrement());
    nodes.put(settings.self().get().nodeAddress(), node);
    return node;
  }

  /** Breaks all connections to and from a node, as if its process had crashed and restarted. */
  public void breakConnections(String nodeAddress) {
    executor.execute(
        () ->
            nodes
                .values()
                .forEach(node -> node.breakConnections(nodeAddress, "the connection was lost")));
  }

  /**
   * Removes a node as if its process had crashed. Its connections break and new connections fail.
   */
  public void kill(String nodeAddress) {
    nodes.remove(nodeAddress);
    breakConnections(nodeAddress);
  }

  /** Starts or stops blocking all traffic to and from a node. The other nodes are not notified. */
  public void silence(String nodeAddress, boolean silent) {
    if (silent) {
      silenced.put(nodeAddress, true);
    } else {
      silenced.remove(nodeAddress);
    }
  }

  /** Sets the one-way latency of all subsequent messages. */
  public void delay(Duration latency) {
    delay = latency;
  }

  boolean isSilenced(String one, String other) {
    return silenced.containsKey(one) || silenced.containsKey(other);
  }

  @Nullable InMemoryLinkTransport node(String address) {
    return nodes.get(address);
  }

  /** Notifies all nodes that the given node is not accepting new calls. */
  void goAway(InMemoryLinkTransport leaving) {
    nodes.values().forEach(node -> node.onGoAway(leaving.address()));
  }

  void remove(String address, InMemoryLinkTransport node) {
    nodes.remove(address, node);
  }

  ScheduledExecutorService executor() {
    return executor;
  }

  Ticker ticker() {
    return ticker;
  }

  /** Runs a delivery after the network's delay. Deliveries with equal delays run in order. */
  void deliver(Runnable message) {
    Duration wait = delay;
    if (wait.isZero()) {
      executor.execute(message);
    } else {
      var unused = executor.schedule(message, wait.toNanos(), TimeUnit.NANOSECONDS);
    }
  }
}
