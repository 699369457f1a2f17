package io.actormesh.runtime.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.contract.Shape;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source of the idempotency keys for the calls that a handler makes during one delivery of an
 * event. Create a new scope with the same parts for each delivery attempt, and pass each of the
 * handler's clients through {@link #bind}. This class is thread-safe.
 *
 * <p>Calls to deduplicated operations are numbered in the order in which they are made, separately
 * for each operation and entity. A call's key consists of the scope's {@link #id} and that number,
 * so a redelivery produces the same keys. A call with an explicit key keeps it. If the first reply
 * to any call was lost in a crash, the call succeeds with {@code Done} or null, because a failure
 * would park the event although the call has taken effect.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class IdempotencyScope {

  private static final Logger LOG = LoggerFactory.getLogger(IdempotencyScope.class);

  private record Target(String operation, String entityKey) {}

  private final String[] parts;

  // Both maps are guarded by this, and are created by the first deduplicated call.
  private @Nullable Map<String, Queue<Call<?>>> unnumbered;
  private @Nullable Map<Target, Integer> counts;

  private IdempotencyScope(String[] parts) {
    this.parts = parts;
  }

  /**
   * Creates the scope of a delivery. This method is cheap, because the ID is computed on demand.
   *
   * @param parts the values that identify the delivery on every node and after every restart: the
   *     consumer's name, the source service, the source key and the event's sequence number. They
   *     must also include the event's stored timestamp or writer ID, because sequence numbers start
   *     again after a key has been erased
   */
  public static IdempotencyScope of(String... parts) {
    return new IdempotencyScope(parts.clone());
  }

  /** Returns a UUID derived from the parts, which can be sent to external systems as a key. */
  public String id() {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM is required to provide SHA-256", e);
    }
    for (String part : parts) {
      digest.update((part.length() + ":" + part).getBytes(UTF_8));
    }
    ByteBuffer hash = ByteBuffer.wrap(digest.digest());
    // Set the version (8, custom) and the variant of RFC 9562, which some systems validate.
    long high = (hash.getLong() & ~0xF000L) | 0x8000L;
    long low = (hash.getLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(high, low).toString();
  }

  /** Returns a client whose calls to deduplicated operations get their keys from this scope. */
  public <C> ServiceClient<C> bind(ServiceClient<C> client) {
    if (client instanceof RoutedClient<C> routed) {
      return routed.with(routed.defaults().withScope(this));
    }
    throw new IllegalArgumentException(
        "client: " + client.getClass().getName() + " (expected: a client of a mesh node)");
  }

  /**
   * Returns the result of a call whose first reply was lost: the only possible reply, such as
   * {@code Done}, or else null, which no service can send.
   */
  static @Nullable Object substituteReply(Call<?> call) {
    if (call.target.operation().reply().orElse(null) instanceof Shape.Nothing nothing) {
      return nothing.instance();
    }
    LOG.warn(
        "A call to {} completes with null: it took effect in an earlier attempt, but its reply"
            + " was lost (MESH-REPLY-LOST). A handler that uses the reply must handle null.",
        call.target.path());
    return null;
  }

  /** Records the position of a new call. */
  synchronized void add(Call<?> call) {
    if (unnumbered == null) {
      unnumbered = new HashMap<>();
    }
    unnumbered.computeIfAbsent(call.target.path(), path -> new ArrayDeque<>()).add(call);
  }

  /**
   * Assigns keys to the calls that were added for the operation of {@code call}. This happens only
   * after an endpoint has been picked, because a service's key field is unknown while the service
   * has no endpoints.
   *
   * @param keyField the key field in the picked endpoint's labels
   */
  synchronized void assignKeys(Call<?> call, String keyField) {
    String operation = call.target.path();
    Queue<Call<?>> calls = requireNonNull(unnumbered).remove(operation);
    if (calls == null) {
      return;
    }
    if (counts == null) {
      counts = new HashMap<>();
    }
    String id = id();
    for (Call<?> each : calls) {
      Object key =
          keyField.equals(HeldPartitions.NO_FIELD) ? each.entityKey : each.argument(keyField);
      int number = counts.merge(new Target(operation, String.valueOf(key)), 1, Integer::sum);
      requireNonNull(each.idempotency).assign(IdempotencyKeys.forDelivery(id, number));
    }
  }
}
