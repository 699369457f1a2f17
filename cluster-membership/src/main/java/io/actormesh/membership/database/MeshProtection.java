package io.actormesh.membership.database;

import java.util.Set;

/**
 * The part of an {@link Announcement} that states which processes may continue a mesh. It contains
 * only digests of public keys, which are not secret.
 *
 * @param remote whether the mesh extends beyond loopback
 * @param authorities the IDs of the trusted certificate authorities, or an empty set without TLS
 * @param system the {@link DatabaseInstance#system} of the database that the row was written to
 * @param schema its {@link DatabaseInstance#schema}, which distinguishes that database from a
 *     restored dump
 */
public record MeshProtection(
    boolean remote, Set<String> authorities, String system, String schema) {

  /** The protection of a mesh on loopback without TLS. */
  public static final MeshProtection NONE = new MeshProtection(false, Set.of(), "", "");

  public MeshProtection {
    authorities = Set.copyOf(authorities);
  }

  /** Returns whether any process may continue the mesh. */
  public boolean isOpen() {
    return !remote && authorities.isEmpty();
  }

  boolean hasSameDatabaseAs(MeshProtection other) {
    return new DatabaseInstance("", schema, system, 0)
        .isRelatedTo(new DatabaseInstance("", other.schema, other.system, 0));
  }
}
