package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.Hello;
import org.jspecify.annotations.Nullable;

/**
 * The server's decision on a HELLO frame: either the negotiated protocol version or the reason for
 * rejecting the connection.
 *
 * @param version the negotiated protocol version, or 0 if the connection is rejected
 * @param rejection the reason for the rejection, or null if the connection is accepted
 * @param detail a human-readable explanation of the rejection
 */
record HandshakeResponder(int version, @Nullable CloseReason rejection, String detail) {

  static HandshakeResponder accept(int version) {
    return new HandshakeResponder(version, null, "");
  }

  static HandshakeResponder reject(CloseReason reason, String detail) {
    return new HandshakeResponder(0, reason, detail);
  }

  /**
   * Validates the cluster name, protocol version, target incarnation and membership of a connecting
   * node.
   */
  static HandshakeResponder of(Hello hello, LinkSettings settings, MembershipGate gate) {
    LinkPeer self = settings.self().get();
    int version = hello.negotiateVersion(settings.oldestVersion(), settings.newestVersion());
    if (!hello.cluster().equals(settings.cluster())) {
      return reject(
          CloseReason.WRONG_CLUSTER,
          "cluster name mismatch: the server is in cluster "
              + settings.cluster()
              + ", but the caller is in cluster "
              + hello.cluster());
    }
    if (version == 0) {
      return reject(
          CloseReason.VERSION_MISMATCH,
          "no common protocol version: the server supports "
              + settings.oldestVersion()
              + " to "
              + settings.newestVersion()
              + ", but the caller supports "
              + hello.oldest()
              + " to "
              + hello.newest());
    }
    if (!hello.calledAddress().equals(self.nodeAddress())
        || hello.calledIncarnation() != self.incarnation()) {
      return reject(
          CloseReason.WRONG_INCARNATION,
          "the server is "
              + self.nodeAddress()
              + " incarnation "
              + self.incarnation()
              + ", but the caller expected "
              + hello.calledAddress()
              + " incarnation "
              + hello.calledIncarnation());
    }
    return forMembership(hello, version, gate.memberStatus(hello.address(), hello.incarnation()));
  }

  private static HandshakeResponder forMembership(
      Hello hello, int version, MembershipGate.CallerStatus status) {
    String caller = hello.address() + " incarnation " + hello.incarnation();
    return switch (status) {
      case KNOWN -> accept(version);
      case NOT_YET ->
          reject(
              CloseReason.NOT_YET_IN_VIEW,
              caller + " is not yet a cluster member in the server's view");
      case WRONG_INCARNATION ->
          reject(
              CloseReason.WRONG_INCARNATION,
              caller + " is not the current incarnation of that cluster member");
    };
  }
}
