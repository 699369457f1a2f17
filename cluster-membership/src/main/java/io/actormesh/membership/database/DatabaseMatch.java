package io.actormesh.membership.database;

import java.util.Collections;

/** The result of comparing the databases of two nodes. */
public enum DatabaseMatch {
  /** The nodes do not need the same database, or its servers have no identity. */
  IRRELEVANT,
  SAME,
  /** The nodes have different databases, such as an original and its copy. */
  OTHER,
  /** The nodes have different servers, and one of them may be a former primary of the other. */
  FORKED,
  /** A node is disconnected, and nothing indicates different databases. */
  PLAUSIBLE,
  /** A node is disconnected, and the other one may have a copy. */
  UNPROVEN;

  /**
   * Compares the databases.
   *
   * @param storedRenewal the renewal of the peer's announcement in this node's database, or 0
   */
  public static DatabaseMatch of(DatabaseReport own, DatabaseReport peer, long storedRenewal) {
    // A member that has been rejected itself must not keep other nodes out.
    boolean needed =
        (own.arbiter() && peer.arbiter())
            || (peer.verified()
                && (own.arbiter() || !Collections.disjoint(own.stored(), peer.stored())));
    if (!needed) {
      return IRRELEVANT;
    }
    DatabaseInstance mine = own.instance();
    DatabaseInstance theirs = peer.instance();
    if (mine == null || theirs == null) {
      if (own.connected() && peer.connected()) {
        return mine == null && theirs == null ? IRRELEVANT : OTHER;
      }
      return own.connected() || peer.connected() || mine != null ? UNPROVEN : PLAUSIBLE;
    }
    boolean related = mine.isRelatedTo(theirs);
    if (own.connected() && peer.connected()) {
      if (mine.isSameAs(theirs)) {
        return SAME;
      }
      boolean meantAsOne =
          own.location().equals(peer.location()) || mine.timeline() < theirs.timeline();
      return related && meantAsOne ? FORKED : OTHER;
    }
    if (own.connected()) {
      // A copy that was made before the peer lost its connection lacks the peer's last write.
      return related && peer.renewal() > 0 && storedRenewal >= peer.renewal() ? SAME : UNPROVEN;
    }
    return related && !peer.connected() ? PLAUSIBLE : UNPROVEN;
  }
}
