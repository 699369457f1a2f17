package io.actormesh.runtime.auth;

import io.actormesh.runtime.util.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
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

  private final Map<ByteBuffer, AuthenticatedCaller> callers = new HashMap<>();
  private final Set<String> identities;

  /**
   * Creates a table.
   *
   * @param reserved further identities that no token may have
   */
  ApiKeyTable(List<Entry> entries, Set<String> reserved) {
    Set<String> all = new HashSet<>(reserved);
    for (Entry entry : entries) {
      all.add(entry.identity());
      callers.put(
          ByteBuffer.wrap(HexFormat.of().parseHex(entry.sha256())),
          new AuthenticatedCaller(entry.identity(), entry.roles(), Set.of()));
    }
    identities = Set.copyOf(all);
  }

  /**
   * Returns the owner of the key, or null if the key is unknown. The duration of the lookup can
   * reveal at most the hash of a key, from which the key cannot be derived.
   */
  @Nullable AuthenticatedCaller find(String key) {
    return callers.get(ByteBuffer.wrap(Sha256.of(key.getBytes(StandardCharsets.UTF_8))));
  }

  /** Returns the identities that belong to API keys. A token with one of them is rejected. */
  Set<String> identities() {
    return identities;
  }
}
