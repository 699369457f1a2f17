package io.actormesh.runtime.keyed.dedup;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.state.ConstantReply;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.runtime.telemetry.IdempotencyStats.Counters;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.Done;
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
  private final boolean declared;
  private final boolean idempotent;
  private final boolean oneWay;
  private final boolean constantReply;
  private final Duration retention;
  private final boolean statusReply;
  private final Map<String, CompositeShape> errors;
  private final MessageFingerprint fingerprint;

  /** The codec of the replies, or null if there are none or they cannot be stored. */
  private final @Nullable StoredCodec replies;

  private final Counters counters;

  /** The only value of the reply type, such as {@code Done}, or null if there are several. */
  private final @Nullable Object onlyReply;

  DeduplicatedOperation(Operation<?> operation, Counters counters) {
    this.name = operation.name();
    this.errors = operation.errors();
    this.declared = operation.deduplicated();
    this.idempotent = operation.idempotent();
    this.oneWay = operation.oneWay();
    this.constantReply = ConstantReply.class.isAssignableFrom(operation.messageType());
    this.retention = operation.idempotencyKeyRetention().orElse(IdempotencyKeys.DEFAULT_RETENTION);
    this.statusReply = operation.replyKind() == ReplyKind.STATUS;
    this.fingerprint = new MessageFingerprint(operation.message());
    this.replies =
        operation.streamsReply() || operation.usesReferences()
            ? null
            : operation.reply().map(StoredCodec::new).orElse(null);
    this.counters = counters;
    this.onlyReply =
        operation.reply().orElse(null) instanceof Shape.Nothing nothing ? nothing.instance() : null;
  }

  boolean hasConstantReply() {
    return constantReply;
  }

  Counters counters() {
    return counters;
  }

  /**
   * Returns whether a call with a key or a tag is deduplicated. An unnamed call to an idempotent
   * operation just runs again, so that its message may depend on a current read.
   */
  boolean covers(@Nullable DeliveryTag tag) {
    return declared || !idempotent || tag == null || tag.named();
  }

  KeyedRequest request(
      HostedCall<?> call, Object message, String persistenceId, long owner, long nowNanos) {
    DeliveryTag tag = call.delivery();
    // A caller that relies on the contract alone sends no key, but an ID that is unique to its
    // call.
    String key =
        call.idempotencyKey() != null
            ? call.idempotencyKey()
            : IdempotencyKeys.forDelivery(requireNonNull(tag).deliveryId(), 0);
    String scope = KeyOwners.scope(call.context());
    ByteString empty = ByteString.emptyByteString();
    // A retry by the mesh has the same message, and a redelivery is compared by its CallContent.
    ByteString hash =
        IdempotencyKeys.isSupplied(key)
            ? empty
            : fingerprint.of(message, scoped(scope, key)).concat(KeyOwners.suffix(call, key));
    KeyEntry entry =
        new KeyEntry(id(persistenceId, scope, key), owner, hash, Status.APPLIED, empty);
    return new KeyedRequest(
        call,
        this,
        key,
        (tag == null ? entry : RecordedCall.of(tag, false).addTo(entry)).inCurrentFormat(),
        null,
        retention(call, key, nowNanos));
  }

  KeyId id(String persistenceId, String scope, String key) {
    return new KeyId(persistenceId, MessageFingerprint.ofText(scoped(scope, key)));
  }

  private String scoped(String scope, String key) {
    return name + "\n" + scope + "\n" + key;
  }

  /**
   * Returns whether the outcome of a call without events is stored. Without a declaration or a key
   * from the caller, a successful call is a read, which must stay current and cost no write. A
   * rejection is stored, because a handler may have compensated for it.
   */
  boolean storesWithoutEvents(KeyedRequest request, Status status) {
    return declared
        || !IdempotencyKeys.isSupplied(request.key())
        || (status == Status.REJECTED && !idempotent && request.call().delivery() != null);
  }

  /** Returns whether a key of the given age has outlived the declared retention. */
  boolean hasExpired(Duration age) {
    return age.compareTo(retention.plus(RETRY_MARGIN)) > 0;
  }

  private Duration retention(HostedCall<?> call, String key, long nowNanos) {
    long timeLeftNanos = Math.max(0, call.timeLeftNanos(nowNanos));
    if (IdempotencyKeys.isForCall(key)) {
      return RETRY_MARGIN.plusNanos(timeLeftNanos);
    }
    // The mesh retries a call until its deadline, even if the declared retention is shorter.
    Duration minimum =
        call.delivery() != null || IdempotencyKeys.isForDelivery(key)
            ? MIN_DELIVERY_RETENTION
            : MIN_MARGIN.plusNanos(timeLeftNanos);
    return retention.compareTo(minimum) < 0 ? minimum : retention;
  }

  /**
   * Returns a copy of an entry that contains the message that the service sent as its reply, or
   * null if the operation's replies have no stored form.
   *
   * @throws RuntimeException if the reply cannot be encoded or exceeds {@code maxBytes}
   */
  @Nullable KeyEntry withReply(KeyEntry entry, Object message, int maxBytes) {
    KeyEntry replied;
    if (message instanceof StatusReply<?> status && status.isError()) {
      String text = DeclaredErrors.textOf(errors, status.getError());
      replied = entry.with(Status.REJECTED, ByteString.fromString(text));
    } else if (oneWay) {
      return entry;
    } else if (replies == null) {
      return null;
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
    if (oneWay && entry.status() == Status.APPLIED) {
      return Done.getInstance();
    }
    try {
      return switch (entry.status()) {
        case REPLIED -> {
          Object value =
              entry.isErased() || replies == null
                  ? onlyReply
                  : replies.decode(entry.reply().toArray(), Drift.allowingUnknownFields());
          yield statusReply && value != null ? StatusReply.success(value) : value;
        }
        case REJECTED -> DeclaredErrors.toReply(errors, entry.reply().utf8String());
        case APPLIED, POSSIBLY_APPLIED, FAILED -> null;
      };
    } catch (CodecException incompatible) {
      return null;
    }
  }
}
