package io.actormesh.membership.registry;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeEntry;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Rejects registry entries that are too large for one message. Artery would drop such a message and
 * report the drop only in the log.
 */
final class EntrySize {

  private static final String FRAME = "pekko.remote.artery.advanced.maximum-frame-size";

  private final EntryCodec codec;
  private final long maxBytes;

  /**
   * Creates a size check with the given limit.
   *
   * @throws MembershipException if an entry of {@code maxBytes} would not fit into a frame of this
   *     actor system
   */
  EntrySize(ActorSystem<?> system, EntryCodec codec, long maxBytes) {
    requireFits(system.settings().config().getBytes(FRAME), maxBytes);
    this.codec = codec;
    this.maxBytes = maxBytes;
  }

  private static void requireFits(long frameBytes, long maxBytes) {
    if (maxBytes > frameBytes - RegistrySettings.ENVELOPE_BYTES) {
      throw new MembershipException(
          "actormesh.cluster.registry.max-entry-size: "
              + maxBytes
              + " bytes do not fit into the maximum frame size of "
              + frameBytes
              + " bytes.",
          "Raise actormesh.cluster.max-frame-size on every node, or lower max-entry-size.");
    }
  }

  /**
   * Checks the encoded size of an entry.
   *
   * @throws MembershipException if the entry is too large or cannot be encoded
   */
  void check(NodeEntry entry) {
    int bytes = codec.encode(entry).length;
    if (bytes > maxBytes) {
      throw new MembershipException(
          "The registry entry of node '"
              + entry.node().name()
              + "' has "
              + bytes
              + " bytes, which exceeds the limit of "
              + maxBytes
              + " bytes; its services are "
              + entry.services().keySet()
              + ".",
          "Host fewer services on this node, or raise actormesh.cluster.registry.max-entry-size"
              + " and set actormesh.cluster.max-frame-size to a larger value on every node.");
    }
  }
}
