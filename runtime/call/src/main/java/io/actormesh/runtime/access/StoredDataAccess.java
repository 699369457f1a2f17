package io.actormesh.runtime.access;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.tls.PeerIdentity;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Applies the access rules of a service to its entity management and its views. Thread-safe. */
public final class StoredDataAccess {

  private static final int MAX_CERTIFICATES = 1024;

  private final AccessGate gate;
  private final Policies policies;
  private final Map<AccessTarget, OperationAccess> checks = new ConcurrentHashMap<>();

  /**
   * Decisions are cached by {@link PeerIdentity} instance, so each certificate needs a single one.
   */
  private final Map<Set<String>, PeerIdentity> identities = new ConcurrentHashMap<>();

  public StoredDataAccess(AccessGate gate, Policies policies) {
    this.gate = gate;
    this.policies = policies;
  }

  /** Returns the origin of a request from this node, whose parent may be null. */
  public CallOrigin origin(String owner, @Nullable CallContext parent) {
    return CallOrigin.of(gate.self(), owner, parent);
  }

  /**
   * Returns the reason why a request is denied, or null. A service can always access its own data.
   */
  public @Nullable String denial(String service, String operation, CallOrigin origin) {
    if (origin.caller().equals(service)) {
      return null;
    }
    if (identities.size() > MAX_CERTIFICATES) {
      identities.clear();
    }
    CallingNode node =
        new CallingNode(
            origin.node(),
            origin.address(),
            origin.incarnation(),
            identities.computeIfAbsent(origin.certificate(), PeerIdentity::named));
    Refusal refusal =
        checks
            .computeIfAbsent(
                new AccessTarget(service, operation, AccessTarget.Kind.STORED_DATA),
                target -> new OperationAccess(gate, target))
            .refusal(
                policies.of(service).current().access(), node, origin.caller(), origin.identity());
    return refusal == null ? null : refusal.detail();
  }
}
