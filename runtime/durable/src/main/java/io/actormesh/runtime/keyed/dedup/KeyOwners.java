package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import org.apache.pekko.util.ByteString;

/**
 * Separates the idempotency keys of different identities.
 *
 * <p>The identity of an ingress call is part of its entry's ID. The key of any other call is stored
 * without an identity, as in version 1 of the rows. Its first user keeps that shared ID, and the
 * entry records who that is. Further users of the key get private IDs.
 */
final class KeyOwners {

  private KeyOwners() {}

  /** Returns the scope of the ID that is tried first. */
  static String scope(CallContext context) {
    String identity = context.identity();
    return identity != null && MeshCaller.isIngress(context.caller()) ? identity : "";
  }

  /** Returns the scope of the private ID. No identity contains a control character. */
  static String privateScope(HostedCall<?> call) {
    return "\0" + inheritedIdentity(call) + "\0";
  }

  /** Returns the bytes that follow the message hash in the fingerprint. */
  static ByteString suffix(HostedCall<?> call, String key) {
    String identity = inheritedIdentity(call);
    return identity.isEmpty()
        ? ByteString.emptyByteString()
        : MessageFingerprint.ofText(identity + "\n" + key);
  }

  /** Returns an empty string for a handler, whose keys apply to the events of all users. */
  private static String inheritedIdentity(HostedCall<?> call) {
    CallContext context = call.context();
    return call.delivery() != null
            || context.identity() == null
            || MeshCaller.isIngress(context.caller())
        ? ""
        : context.identity();
  }

  /** Returns whether a stored entry has the identity of a request's entry, or an unknown one. */
  static boolean mayBeSame(KeyEntry stored, KeyEntry request) {
    return !stored.hasCurrentFormat() || suffixOf(stored).equals(suffixOf(request));
  }

  private static ByteString suffixOf(KeyEntry entry) {
    return RecordedCall.in(entry) == null ? entry.extension() : ByteString.emptyByteString();
  }
}
