package io.actormesh.runtime.client;

import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A session that binds the calls of one client to the same instance (session affinity). The binding
 * is kept while the instance is draining and while other instances are added or removed. If the
 * instance stops or rejects a call, the session is bound to another instance.
 *
 * <p>Traffic rules take precedence over the binding. If a rule splits traffic randomly, all calls
 * of a session go to the same side of the split. This class is thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Session {

  private static final Pattern TOKEN = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}");
  private static final HexFormat HEX = HexFormat.of();

  private final long key;
  private final AtomicLong bound;

  private Session(long key, long bound) {
    this.key = key;
    this.bound = new AtomicLong(bound);
  }

  /**
   * Restores the session that the token identifies, or creates a new session if the token is null
   * or malformed.
   *
   * @param token a token returned by {@link #token()} on any node, or null
   */
  public static Session of(@Nullable String token, RandomGenerator random) {
    if (token == null || !TOKEN.matcher(token).matches()) {
      return new Session(random.nextLong() | 1, 0);
    }
    return new Session(
        HexFormat.fromHexDigitsToLong(token, 0, 16), HexFormat.fromHexDigitsToLong(token, 17, 33));
  }

  /**
   * Returns the opaque token with which a client can resume this session. The token changes when
   * the session is bound to another instance, but reveals nothing about that instance.
   */
  public String token() {
    return HEX.toHexDigits(key) + "-" + HEX.toHexDigits(bound.get());
  }

  /** Returns whether an instance has replied to a call of this session. */
  public boolean begun() {
    return bound.get() != 0;
  }

  /** Returns the random identifier of this session. */
  long key() {
    return key;
  }

  /**
   * Returns the hash of the endpoint to which this session is bound, or 0 if it is not bound yet.
   */
  long bound() {
    return bound.get();
  }

  /**
   * Binds this session to the endpoint that replied, unless the binding has changed since the call
   * was sent.
   */
  void bind(long expected, long endpointHash) {
    if (expected != endpointHash) {
      // The first reply wins, so concurrent calls that start a session converge on one instance.
      bound.compareAndSet(expected, endpointHash);
    }
  }
}
