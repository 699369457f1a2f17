package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.jspecify.annotations.Nullable;

/**
 * Network faults that a test injects into a node's links (see {@code actormesh-testkit}). This
 * extension exists only on nodes that run Pekko remoting in test mode; the links of other nodes do
 * not check for faults. Thread-safe.
 */
public final class NetworkFaults implements Extension {

  private static final String TEST_MODE = "pekko.remote.artery.advanced.test-mode";
  private static final List<Consumer<NetworkFaults>> LISTENERS = new CopyOnWriteArrayList<>();

  private static final class Id extends ExtensionId<NetworkFaults> {

    private static final Id INSTANCE = new Id();

    @Override
    public NetworkFaults createExtension(ActorSystem<?> system) {
      NetworkFaults faults = new NetworkFaults(system);
      LISTENERS.forEach(listener -> listener.accept(faults));
      return faults;
    }
  }

  private final ActorSystem<?> system;
  private final Ticker ticker = Ticker.system();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Set<String> held = ConcurrentHashMap.newKeySet();
  private final Map<String, Duration> delays = new ConcurrentHashMap<>();
  private final Map<Channel, String> connections = new ConcurrentHashMap<>();

  private NetworkFaults(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns the faults of the given node, or null if the node is not in test mode. */
  public static @Nullable NetworkFaults of(ActorSystem<?> system) {
    return system.settings().config().getBoolean(TEST_MODE) ? Id.INSTANCE.apply(system) : null;
  }

  /**
   * Registers a listener that is notified whenever a node starts in test mode in this JVM. The
   * listener runs before the node opens any link.
   */
  public static void addStartListener(Consumer<NetworkFaults> listener) {
    LISTENERS.add(listener);
  }

  /** Returns the actor system of the node whose links are affected. */
  public ActorSystem<?> system() {
    return system;
  }

  /**
   * Blocks all traffic between this node and the peer.
   *
   * @param peer the cluster address of the peer, as {@code host:port}
   */
  public void cut(String peer) {
    cut.add(peer);
  }

  /**
   * Blocks or unblocks all traffic with the peer to simulate a paused node. {@link #heal} does not
   * affect this fault.
   */
  public void hold(String peer, boolean on) {
    if (on) {
      held.add(peer);
    } else {
      held.remove(peer);
    }
  }

  /** Adds the given latency in each direction between this node and the peer. */
  public void delay(String peer, Duration latency) {
    delays.put(peer, latency);
  }

  /** Closes this node's outbound connections to the peer. The node may reconnect immediately. */
  public void drop(String peer) {
    connections.forEach(
        (channel, address) -> {
          if (address.equals(peer)) {
            var unused = channel.close();
          }
        });
  }

  /**
   * Removes all faults added by {@link #cut} and {@link #delay}. Buffered bytes are then delivered.
   */
  public void heal() {
    cut.clear();
    delays.clear();
  }

  void onChannelOpened(Channel channel, String peer) {
    connections.put(channel, peer);
  }

  void onChannelClosed(Channel channel) {
    connections.remove(channel);
  }

  boolean isCut(String peer) {
    return cut.contains(peer) || held.contains(peer);
  }

  long delayNanos(String peer) {
    return delays.getOrDefault(peer, Duration.ZERO).toNanos();
  }

  long nowNanos() {
    return ticker.nowNanos();
  }
}
