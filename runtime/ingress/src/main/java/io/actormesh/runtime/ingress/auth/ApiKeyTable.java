package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.util.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks up API keys by their hashes. Immutable. */
final class ApiKeyTable {

  /**
   * A configured API key.
   *
   * @param sha256 the SHA-256 hash of the key, in hexadecimal
   */
  record Entry(String identity, String sha256, Set<String> roles) {}

  private static final class Key {
    final byte[] digest;
    final AuthenticatedCaller caller;

    Key(byte[] digest, AuthenticatedCaller caller) {
      this.digest = digest;
      this.caller = caller;
    }
  }

  private final List<Key> keys;

  ApiKeyTable(List<Entry> entries) {
    keys =
        entries.stream()
            .map(
                entry ->
                    new Key(
                        HexFormat.of().parseHex(entry.sha256()),
                        new AuthenticatedCaller(entry.identity(), entry.roles(), Set.of())))
            .toList();
  }

  /**
   * Returns the owner of the key, or null if the key is unknown. To prevent timing attacks, the
   * lookup takes the same time for known and unknown keys.
   */
  @Nullable AuthenticatedCaller find(String key) {
    byte[] digest = Sha256.of(key.getBytes(StandardCharsets.UTF_8));
    AuthenticatedCaller found = null;
    for (Key candidate : keys) {
      if (MessageDigest.isEqual(candidate.digest, digest)) {
        found = candidate.caller;
      }
    }
    return found;
  }

  /**
   * Returns whether the identity belongs to an API key. A JWT with such an identity is rejected.
   */
  boolean containsIdentity(String identity) {
    for (Key candidate : keys) {
      if (candidate.caller.identity().equals(identity)) {
        return true;
      }
    }
    return false;
  }
}
