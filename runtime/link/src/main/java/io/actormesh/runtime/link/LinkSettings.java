package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.FrameType;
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
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        port,
        oldestVersion,
        newestVersion,
        connectionsPerPeer,
        times,
        limits,
        streams,
        tls);
  }

  /** Returns a copy with the given range of protocol versions. */
  public LinkSettings withVersions(int oldest, int newest) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldest,
        newest,
        connectionsPerPeer,
        times,
        limits,
        streams,
        tls);
  }

  /** Returns a copy with the given number of connections per peer. */
  public LinkSettings withConnections(int perPeer) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldestVersion,
        newestVersion,
        perPeer,
        times,
        limits,
        streams,
        tls);
  }

  /** Returns a copy with the given timeouts and intervals. */
  public LinkSettings withTimes(LinkTimes newTimes) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldestVersion,
        newestVersion,
        connectionsPerPeer,
        newTimes,
        limits,
        streams,
        tls);
  }

  /** Returns a copy with the given limits. */
  public LinkSettings withLimits(LinkLimits newLimits) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldestVersion,
        newestVersion,
        connectionsPerPeer,
        times,
        newLimits,
        streams,
        tls);
  }

  /** Returns a copy with the given stream limits. */
  public LinkSettings withStreams(StreamLimits newStreams) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldestVersion,
        newestVersion,
        connectionsPerPeer,
        times,
        limits,
        newStreams,
        tls);
  }

  /** Returns a copy with the given TLS configuration. A null value disables TLS. */
  public LinkSettings withTls(@Nullable LinkTls newTls) {
    return new LinkSettings(
        cluster,
        self,
        bindHost,
        bindPort,
        oldestVersion,
        newestVersion,
        connectionsPerPeer,
        times,
        limits,
        streams,
        newTls);
  }

  private static void check(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + ": " + value + " (expected: " + min + " to " + max + ")");
    }
  }
}
