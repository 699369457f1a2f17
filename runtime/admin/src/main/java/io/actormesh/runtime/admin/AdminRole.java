package io.actormesh.runtime.admin;

import java.util.Locale;
import java.util.Optional;

/**
 * The roles of the admin port. Each role includes the permissions of the roles declared before it.
 */
public enum AdminRole {
  /** Allows viewing nodes, services, calls and policies. */
  READ,
  /**
   * Allows draining nodes, changing their traffic weights, and listing and retrying the failing
   * keys of consumers.
   */
  OPERATE,
  /**
   * Allows changing policies, accessing entities, skipping events, retiring consumers and declaring
   * nodes lost.
   */
  WRITE;

  boolean includes(AdminRole required) {
    return compareTo(required) >= 0;
  }

  static Optional<AdminRole> parse(String text) {
    for (AdminRole role : values()) {
      if (role.label().equals(text)) {
        return Optional.of(role);
      }
    }
    return Optional.empty();
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
