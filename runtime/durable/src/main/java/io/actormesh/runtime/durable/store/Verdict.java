package io.actormesh.runtime.durable.store;

import java.util.Locale;

/**
 * The result of one attempt to verify a node's database.
 *
 * @param message the problem and its fix, or an empty string if there is nothing to report
 */
record Verdict(Kind kind, String message) {

  static final Verdict VERIFIED = new Verdict(Kind.VERIFIED, "");
  static final Verdict UNDECIDED = new Verdict(Kind.UNDECIDED, "");

  /** The consequences for the node. */
  enum Kind {
    /** The node may use its database. A message is a warning. */
    VERIFIED,
    /** The next attempt may decide. */
    UNDECIDED,
    /** The node cannot use its database, and no other host is known to have a usable one. */
    UNAVAILABLE,
    /** The node cannot use its database, although another host can use its own. */
    FAULTY,
    /** The node has another database than the verified hosts. This verdict is final. */
    MISMATCH
  }

  static Verdict mismatch(String service, String own, String host, String expected) {
    return new Verdict(
        Kind.MISMATCH,
        String.format(
            Locale.ROOT,
            "This node's state database %s is not the database %s in which node %s stores %s."
                + " This node takes no keys. Set actormesh.state.url (MESH_STATE_URL) to that"
                + " database, or correct the DNS record or proxy behind the URL, and restart this"
                + " node.",
            own,
            expected,
            host,
            service));
  }

  static Verdict missingMarker(String service, String own, String host) {
    return new Verdict(
        Kind.MISMATCH,
        String.format(
            Locale.ROOT,
            "This node's state database %s is not the database in which node %s stored %s until it"
                + " stopped. This node takes no keys. Set actormesh.state.url (MESH_STATE_URL) to"
                + " that database, and restart this node. To use a restored database, stop"
                + " all nodes that store state before you start any of them.",
            own,
            host,
            service));
  }

  static Verdict otherIdentity(String service, String own, StoreRecord expected) {
    return new Verdict(
        Kind.MISMATCH,
        String.format(
            Locale.ROOT,
            "This node's state database %s is not the database %s in which this mesh stores %s, or"
                + " a backup of it. This node takes no keys. Set actormesh.state.url"
                + " (MESH_STATE_URL) to that database, and restart this node. To abandon that"
                + " database and its state, set actormesh.state.replaces = \"%s\".",
            own,
            expected.location(),
            service,
            expected.identity()));
  }

  /** Returns the warning about a database that is accepted because it has the expected ID. */
  static String possibleCopy(String service, String own, StoreRecord expected) {
    return String.format(
        Locale.ROOT,
        "This node's state database %s has the ID of the database %s, which the last host of %s"
            + " used, but may be a copy with other data. This is expected after a restore or a"
            + " failover. Otherwise, stop this node and correct actormesh.state.url"
            + " (MESH_STATE_URL).",
        own,
        expected.location(),
        service);
  }

  static String abandoned(String service, String own, StoreRecord previous) {
    return String.format(
        Locale.ROOT,
        "The state database %s replaces the database %s for %s, because actormesh.state.replaces"
            + " is set. The service no longer reads the state in that database.",
        own,
        previous.location(),
        service);
  }

  static Verdict separateH2(String service, String own, String host, String other) {
    return new Verdict(
        Kind.VERIFIED,
        String.format(
            Locale.ROOT,
            "This node's H2 database %s is not the database %s in which node %s stores %s, so an"
                + " entity loses its state when it moves. Set actormesh.state.url (MESH_STATE_URL)"
                + " on all nodes to a shared database.",
            own,
            other,
            host,
            service));
  }

  static Verdict replaced(String own) {
    return new Verdict(
        Kind.UNDECIDED,
        "The state database "
            + own
            + " has been replaced: it lacks the marker that this node stored at startup. This node"
            + " has stopped using it. Correct the DNS record or proxy behind actormesh.state.url."
            + " To use a restored database, stop all nodes that store state before you start any of"
            + " them.");
  }

  static Verdict waiting(String own, String host) {
    return new Verdict(
        Kind.UNDECIDED,
        "This node cannot verify its state database "
            + own
            + ", because node "
            + host
            + " does not respond or cannot write to its own database. This node takes no keys until"
            + " then. Check the log of that node, and restore its connection or stop it.");
  }
}
