package io.actormesh.runtime.node;

import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The HTTP ports that a node has opened. Thread-safe. */
final class OpenPorts {

  private volatile @Nullable IngressPort ingress;

  /** The reason why the latest reload of the routes has failed, or null. */
  volatile @Nullable String reloadFailure;

  void setIngress(IngressPort open) {
    ingress = open;
  }

  /** Returns the ingress, or empty if it is not open yet or the node has no ingress. */
  Optional<IngressPort> ingress() {
    return Optional.ofNullable(ingress);
  }

  OptionalInt http() {
    IngressPort open = ingress;
    return open == null ? OptionalInt.empty() : OptionalInt.of(open.port());
  }
}
