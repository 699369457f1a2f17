package io.actormesh.runtime.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.auth.AuthenticationResult.Identified;
import io.actormesh.runtime.util.Sha256;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers of the tokens that one {@link JwtVerifier} has accepted. An entry is valid until its
 * token expires or its issuer's keys change. Rejected tokens are never stored, so they cannot evict
 * an entry. Tokens are stored as hashes, so that neither a heap dump nor the duration of a lookup
 * reveals one. Thread-safe. A lookup takes no lock.
 */
final class TokenCache {

  /** The heap memory of an entry and its key, excluding the caller's names. */
  private static final int ENTRY_BYTES = 320;

  /** The heap memory of a name, excluding its characters. */
  private static final int NAME_BYTES = 56;

  /**
   * An accepted token.
   *
   * @param keys the key set that has verified the token
   * @param acceptedAtMillis the start of the entry's validity. If the clock is set back further,
   *     the token's {@code nbf} claim must be checked again
   */
  private record Entry(
      Identified result, SigningKeys issuer, Jwks keys, long acceptedAtMillis, long bytes) {

    boolean isValid(long nowMillis) {
      return nowMillis >= acceptedAtMillis
          && nowMillis < result.expiresAtMillis()
          && keys.equals(issuer.current());
    }
  }

  private final Map<ByteBuffer, Entry> entries = new ConcurrentHashMap<>();
  private final long maxBytes;
  private final InstantSource clock;

  // Guarded by this.
  private long bytes;

  TokenCache(long maxBytes, InstantSource clock) {
    this.maxBytes = maxBytes;
    this.clock = clock;
  }

  static ByteBuffer keyOf(String token) {
    return ByteBuffer.wrap(Sha256.of(token.getBytes(UTF_8)));
  }

  /** Returns the result of an accepted token, or null if the token must be verified. */
  @Nullable Identified find(ByteBuffer key) {
    Entry entry = entries.get(key);
    return entry != null && entry.isValid(clock.millis()) ? entry.result() : null;
  }

  /**
   * Stores a token that {@code keys} has verified. A full cache frees an eighth of its size, first
   * by removing invalid entries and then in the random order of the hashes.
   */
  void add(SignedJWT token, Identified result, SigningKeys issuer, Jwks keys) {
    AuthenticatedCaller caller = result.caller();
    long size =
        ENTRY_BYTES
            + Stream.concat(
                    Stream.of(caller.identity()),
                    Stream.concat(caller.roles().stream(), caller.scopes().stream()))
                .mapToLong(name -> NAME_BYTES + 2L * name.length())
                .sum();
    if (size <= maxBytes / 8 && isCanonical(token)) {
      put(keyOf(token.getParsedString()), new Entry(result, issuer, keys, clock.millis(), size));
    }
  }

  /**
   * Returns whether the signature is plain Base64, with optional padding. The decoder ignores other
   * characters, so the holder of one token could fill the cache with its spellings.
   */
  private static boolean isCanonical(SignedJWT token) {
    String plain = Base64URL.encode(token.getSignature().decode()).toString();
    return Stream.of(plain, plain + "=", plain + "==")
        .anyMatch(token.getSignature().toString()::equals);
  }

  private synchronized void put(ByteBuffer key, Entry entry) {
    if (bytes + entry.bytes() > maxBytes) {
      removeInvalid();
      removeIf(any -> bytes > maxBytes - maxBytes / 8);
    }
    Entry replaced = entries.put(key, entry);
    bytes += entry.bytes() - (replaced == null ? 0 : replaced.bytes());
  }

  /** Frees the entries of expired tokens and of replaced keys. */
  synchronized void removeInvalid() {
    long now = clock.millis();
    removeIf(entry -> !entry.isValid(now));
  }

  private void removeIf(Predicate<Entry> condition) {
    entries.forEach(
        (key, entry) -> {
          if (condition.test(entry)) {
            entries.remove(key);
            bytes -= entry.bytes();
          }
        });
  }
}
