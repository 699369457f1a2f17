package io.actormesh.membership.database;

import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's use of a database that other processes can reach too.
 *
 * @param store the storage of the announcements, which {@link DatabaseClient#close} closes
 * @param location the URL, without credentials
 * @param stored the services whose state the node stores or reads
 * @param hosted the singleton and keyed services that the node hosts
 * @param remote whether the node advertises an address beyond loopback
 * @param authorities supplies the IDs of the certificate authorities that the node trusts
 */
public record DatabaseUse(
    AnnouncementStore store,
    String location,
    String mesh,
    boolean arbiter,
    Set<String> stored,
    Set<String> hosted,
    boolean remote,
    Supplier<Set<String>> authorities) {

  /** Returns this node's current protection on a database, whose identity may be unknown. */
  MeshProtection protection(@Nullable DatabaseInstance instance) {
    return new MeshProtection(
        remote,
        authorities.get(),
        instance == null ? "" : instance.system(),
        instance == null ? "" : instance.schema());
  }

  /** Returns whether the node needs the database for more than the check before it forms a mesh. */
  boolean isRequired() {
    return arbiter || !stored.isEmpty();
  }
}
