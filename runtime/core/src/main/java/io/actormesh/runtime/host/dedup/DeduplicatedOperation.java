package io.actormesh.runtime.host.dedup;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.StoredCodec;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.reply.ReplySender;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.runtime.telemetry.IdempotencyStats.Counters;
import java.time.Duration;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The identification of the calls to one operation, and the stored form of its replies. */
final class DeduplicatedOperation {

  /** The time for which a key that serves only the retries of one call outlives its deadline. */
  private static final Duration RETRY_MARGIN = Duration.ofMinutes(1);

  /** The minimum time for which any other key outlives the deadline of its first call. */
  private static final Duration MIN_MARGIN = Duration.ofSeconds(5);

  /**
   * The minimum retention of a consumer's key. Each redelivery restarts it, so it only has to cover
   * the time for which a consumer delivers nothing.
   */
  private static final Duration MIN_DELIVERY_RETENTION = Duration.ofDays(7);

  private final String name;
  private final Duration retention;
  private final boolean statusReply;
  private final MessageFingerprint fingerprint;
  private final StoredCodec replies;
  private final Counters counters;

  DeduplicatedOperation(Operation<?> operation, Counters counters) {
    this.name = operation.name();
    this.retention = operation.idempotencyKeyRetention().orElseThrow();
    this.statusReply = operation.replyKind() == ReplyKind.STATUS;
    this.fingerprint = new MessageFingerprint(operation.message());
    this.replies = new StoredCodec(operation.reply().orElseThrow());
    this.counters = counters;
  }

  Counters counters() {
    return counters;
  }

  KeyedRequest request(
      HostedCall<?> call, Object message, String persistenceId, long owner, long nowNanos) {
    String key = requireNonNull(call.idempotencyKey());
    String scopedKey = name + "\n" + scope(call.context()) + "\n" + key;
    // A retry by the mesh has the same message. A redelivery must be recognized even if the handler
    // puts a timestamp into its message, or has been changed in the meantime.
    ByteString hash =
        IdempotencyKeys.isSupplied(key)
            ? ByteString.emptyByteString()
            : fingerprint.of(message, scopedKey);
    KeyEntry entry =
        new KeyEntry(
            new KeyId(persistenceId, MessageFingerprint.ofText(scopedKey)),
            owner,
            hash,
            Status.APPLIED,
            ByteString.emptyByteString());
    return new KeyedRequest(call, this, key, entry, retention(call, key, nowNanos));
  }

  /**
   * Returns the authenticated identity of an external client, whose keys must not collide with
   * those of other clients. All other callers share a scope, because the node name and the
   * inherited identity of a call within the mesh can differ between a call and its repeat.
   */
  private static String scope(CallContext context) {
    String identity = context.identity();
    return identity != null && MeshCaller.isIngress(context.caller()) ? identity : "";
  }

  private Duration retention(HostedCall<?> call, String key, long nowNanos) {
    long timeLeftNanos = Math.max(0, call.timeLeftNanos(nowNanos));
    if (IdempotencyKeys.isForCall(key)) {
      return RETRY_MARGIN.plusNanos(timeLeftNanos);
    }
    // The mesh retries a call until its deadline, even if the declared retention is shorter.
    Duration minimum =
        IdempotencyKeys.isForDelivery(key)
            ? MIN_DELIVERY_RETENTION
            : MIN_MARGIN.plusNanos(timeLeftNanos);
    return retention.compareTo(minimum) < 0 ? minimum : retention;
  }

  /**
   * Returns a copy of an entry that contains the message that the service sent as its reply.
   *
   * @throws RuntimeException if the reply cannot be encoded or exceeds {@code maxBytes}
   */
  KeyEntry withReply(KeyEntry entry, Object message, int maxBytes) {
    KeyEntry replied;
    if (statusReply && ((StatusReply<?>) message).isError()) {
      String text = ReplySender.errorText(((StatusReply<?>) message).getError());
      replied = entry.with(Status.REJECTED, ByteString.fromString(text));
    } else {
      Object value = statusReply ? ((StatusReply<?>) message).getValue() : message;
      replied = entry.with(Status.REPLIED, ByteString.fromArrayUnsafe(replies.encode(value)));
    }
    if (replied.reply().size() > maxBytes) {
      throw new IllegalArgumentException(
          "The reply has "
              + replied.reply().size()
              + " bytes (expected: at most "
              + maxBytes
              + ", the max-payload of the service)");
    }
    return replied;
  }

  /**
   * Returns the message for the reply reference, or null if the entry has no reply that this
   * version of the operation can send.
   */
  @Nullable Object reply(KeyEntry entry) {
    try {
      return switch (entry.status()) {
        case REPLIED -> {
          Object value = replies.decode(entry.reply().toArray());
          yield statusReply ? StatusReply.success(value) : value;
        }
        case REJECTED -> statusReply ? StatusReply.error(entry.reply().utf8String()) : null;
        case APPLIED, POSSIBLY_APPLIED -> null;
      };
    } catch (CodecException incompatible) {
      return null;
    }
  }
}
