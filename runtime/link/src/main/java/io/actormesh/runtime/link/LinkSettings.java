package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.FrameType;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node's links.
 *
 * @param cluster the cluster name; connections from nodes of other clusters are rejected
 * @param self supplies this node's identity, whose address and incarnation are sent to peers;
 *     called for each handshake because the incarnation is not known until the cluster member has
 *     started
 * @param bindHost the address to listen on
 * @param bindPort the port to listen on, or 0 for an ephemeral port
 * @param oldestVersion the oldest supported protocol version, at least 1
 * @param newestVersion the newest supported protocol version
 * @param connectionsPerPeer the number of connections to each node, from 1 to 16; each caller
 *     always uses the same connection, which preserves the order of its calls; defaults to 1
 * @param times the timeouts and intervals
 * @param limits the limits on calls and bytes
 * @param streams the limits for streams
 * @param tls the mutual TLS configuration, or null for plain TCP; without TLS, the handshake
 *     protects against misconfiguration but not against attackers
 */
public record LinkSettings(
    String cluster,
    Supplier<LinkPeer> self,
    String bindHost,
    int bindPort,
    int oldestVersion,
    int newestVersion,
    int connectionsPerPeer,
    LinkTimes times,
    LinkLimits limits,
    StreamLimits streams,
    @Nullable LinkTls tls) {

  public LinkSettings {
    check("bindPort", bindPort, 0, 65535);
    check("oldestVersion", oldestVersion, 1, 255);
    check("newestVersion", newestVersion, oldestVersion, 255);
    check("connectionsPerPeer", connectionsPerPeer, 1, 16);
  }

  /** Returns the default settings: plain TCP, one connection per peer and an ephemeral port. */
  public static LinkSettings of(String cluster, Supplier<LinkPeer> self, String bindHost) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        0,
        FrameType.OLDEST_VERSION,
        FrameType.NEWEST_VERSION,
        1,
        LinkTimes.DEFAULT,
        LinkLimits.DEFAULT,
        StreamLimits.DEFAULT,
        null);
  }

  /** Returns a copy that listens on the given port. */
  public LinkSettings withPort(int port) {
    return with(copy -> copy.bindPort = port);
  }

  /** Returns a copy with the given range of protocol versions. */
  public LinkSettings withVersions(int oldest, int newest) {
    return with(
        copy -> {
          copy.oldestVersion = oldest;
          copy.newestVersion = newest;
        });
  }

  /** Returns a copy with the given number of connections per peer. */
  public LinkSettings withConnections(int perPeer) {
    return with(copy -> copy.connectionsPerPeer = perPeer);
  }

  /** Returns a copy with the given timeouts and intervals. */
  public LinkSettings withTimes(LinkTimes newTimes) {
    return with(copy -> copy.times = newTimes);
  }

  /** Returns a copy with the given limits. */
  public LinkSettings withLimits(LinkLimits newLimits) {
    return with(copy -> copy.limits = newLimits);
  }

  /** Returns a copy with the given stream limits. */
  public LinkSettings withStreams(StreamLimits newStreams) {
    return with(copy -> copy.streams = newStreams);
  }

  /** Returns a copy with the given TLS configuration. A null value disables TLS. */
  public LinkSettings withTls(@Nullable LinkTls newTls) {
    return with(copy -> copy.tls = newTls);
  }

  private LinkSettings with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        copy.bindPort,
        copy.oldestVersion,
        copy.newestVersion,
        copy.connectionsPerPeer,
        copy.times,
        copy.limits,
        copy.streams,
        copy.tls);
  }

  /** The components that a copy can change, initialized from these settings. */
  private final class Copy {
    int bindPort = bindPort();
    int oldestVersion = oldestVersion();
    int newestVersion = newestVersion();
    int connectionsPerPeer = connectionsPerPeer();
    LinkTimes times = times();
    LinkLimits limits = limits();
    StreamLimits streams = streams();
    @Nullable LinkTls tls = tls();
  }

  private static void check(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + ": " + value + " (expected: " + min + " to " + max + ")");
    }
  }
}
