package io.actormesh.membership.database;

import java.util.Set;

/**
 * A node's use of a database that other processes can reach too.
 *
 * @param store the storage of the announcements, which {@link DatabaseClient#close} closes
 * @param location the URL, without credentials
 * @param stored the services whose state the node stores or reads
 * @param hosted the singleton and keyed services that the node hosts
 */
public record DatabaseUse(
    AnnouncementStore store,
    String location,
    String mesh,
    boolean arbiter,
    Set<String> stored,
    Set<String> hosted) {

  /** Returns whether the node needs the database for more than the check before it forms a mesh. */
  boolean isRequired() {
    return arbiter || !stored.isEmpty();
  }
}
