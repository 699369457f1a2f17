package io.actormesh.membership.registry;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeEntry;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * Encodes registry entries as bytes, which Distributed Data replicates unchanged. Replicas compare
 * digests of the serialized data, so entries must not be re-encoded: different releases, or JVMs
 * with a different map iteration order, would produce different bytes for the same entry.
 */
final class EntryCodec {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(EntryCodec.class);

  private final Serialization serialization;

  EntryCodec(ActorSystem<?> system) {
    this.serialization = SerializationExtension.get(system);
  }

  /**
   * Encodes an entry.
   *
   * @throws MembershipException if the entry cannot be encoded
   */
  byte[] encode(NodeEntry entry) {
    try {
      return serialization.serialize(new Envelope(new RegistryMessage.Announce(entry))).get();
    } catch (RuntimeException e) {
      MembershipException failure =
          new MembershipException(
              "Failed to encode the registry entry of node '" + entry.node().name() + "': " + e,
              "Keep the serialization binding declared in the reference.conf of"
                  + " actormesh-cluster-membership. A shaded jar must merge all reference.conf"
                  + " files.");
      failure.initCause(e);
      throw failure;
    }
  }

  /**
   * Decodes an entry. Logs a warning and returns empty if this release cannot read the entry.
   *
   * @param owner the node that the entry belongs to; used in log messages
   */
  Optional<NodeEntry> decode(String owner, byte[] bytes) {
    try {
      Envelope envelope = serialization.deserialize(bytes, Envelope.class).get();
      if (envelope.word() instanceof RegistryMessage.Announce announce) {
        return Optional.of(announce.entry());
      }
      LOG.warn("Ignoring the registry entry of {}: its type is unknown to this release", owner);
    } catch (RuntimeException e) {
      LOG.warn("Ignoring the registry entry of {}: failed to decode it", owner, e);
    }
    return Optional.empty();
  }
}
