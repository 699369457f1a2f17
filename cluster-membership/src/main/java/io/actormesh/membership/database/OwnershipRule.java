package io.actormesh.membership.database;

import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.membership.database.FoundingRule.Decision;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a process that could not have joined a mesh from continuing it through the database. Leases
 * cannot do that, because they expire during an outage and end with a full stop. The announcements
 * of a mesh remain, so this rule holds whether or not the mesh runs.
 */
final class OwnershipRule {

  private OwnershipRule() {}

  /** Returns the refusal if the database belongs to a mesh that excludes this process. */
  static Optional<Decision.Refuse> evaluate(
      DatabaseUse use, MeshProtection own, List<Entry> entries) {
    // Only the latest announcement counts, because earlier ones can precede a rotation.
    return entries.stream()
        .filter(entry -> concerns(use, own, entry.announcement()))
        .max(Comparator.comparingLong(Entry::renewedAt))
        .map(Entry::announcement)
        .flatMap(owner -> lack(own, owner.protection()).map(lack -> refuse(use, owner, lack)));
  }

  private static boolean concerns(DatabaseUse use, MeshProtection own, Announcement other) {
    return !other.protection().isOpen()
        && other.protection().hasSameDatabaseAs(own)
        && (!Collections.disjoint(use.hosted(), other.services())
            || (use.arbiter() && other.mesh().equals(use.mesh())));
  }

  private static Optional<String> lack(MeshProtection own, MeshProtection owner) {
    if (!owner.authorities().isEmpty()
        && Collections.disjoint(owner.authorities(), own.authorities())) {
      return Optional.of("this node lacks its secret or its certificate authority");
    }
    return owner.remote() && !own.remote()
        ? Optional.of("its nodes cannot reach the loopback address of this node")
        : Optional.empty();
  }

  private static Decision.Refuse refuse(DatabaseUse use, Announcement owner, String lack) {
    return new Decision.Refuse(
        ("The database " + use.location() + " belongs to the mesh '" + owner.mesh())
            + ("', which has run at " + owner.process().address() + ", and " + lack + "."),
        "Give this node its own database or schema in actormesh.state.url (MESH_STATE_URL). If it"
            + " belongs to that mesh, set MESH_SECRET and MESH_HOST as on the other nodes. Only if"
            + " that mesh has stopped permanently, or this database is a copy, release the database"
            + " with: "
            + use.store().releaseStatement(owner.arbiter()));
  }
}
