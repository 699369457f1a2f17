package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.replay.CallContent;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The record of a delivery's call, which follows the message hash in the fingerprint of its entry.
 *
 * @param delivery the hash of the delivery's ID
 * @param withoutEvents whether the call was answered without persisting anything
 */
record RecordedCall(
    long delivery,
    long token,
    int failures,
    int call,
    int occurrence,
    boolean withoutEvents,
    CallContent content) {

  private static final byte FORMAT = 2;
  private static final int FIXED_BYTES = 30;

  static RecordedCall of(DeliveryTag tag, boolean withoutEvents) {
    return new RecordedCall(
        hash(tag),
        tag.attempt().token(),
        tag.attempt().failures(),
        tag.call(),
        tag.occurrence(),
        withoutEvents,
        tag.content());
  }

  /** Returns the record in an entry, or null if its call had no {@link DeliveryTag}. */
  static @Nullable RecordedCall in(KeyEntry entry) {
    ByteBuffer in = entry.extension().asByteBuffer();
    return in.remaining() < FIXED_BYTES || in.get() != FORMAT
        ? null
        : new RecordedCall(
            in.getLong(),
            in.getLong(),
            in.getInt(),
            in.getInt(),
            in.getInt(),
            in.get() != 0,
            CallContent.read(in));
  }

  /** Returns a copy of an entry that contains this record. */
  KeyEntry addTo(KeyEntry entry) {
    byte[] summary = content.toBytes();
    ByteBuffer out = ByteBuffer.allocate(KeyEntry.HASH_BYTES + FIXED_BYTES + summary.length);
    out.put(entry.fingerprint().take(KeyEntry.HASH_BYTES).toArray()).position(KeyEntry.HASH_BYTES);
    out.put(FORMAT).putLong(delivery).putLong(token).putInt(failures).putInt(call);
    out.putInt(occurrence).put((byte) (withoutEvents ? 1 : 0)).put(summary);
    return new KeyEntry(
        entry.id(),
        entry.owner(),
        ByteString.fromArrayUnsafe(out.array()),
        entry.status(),
        entry.reply());
  }

  boolean belongsTo(@Nullable DeliveryTag tag) {
    return tag != null && delivery == hash(tag);
  }

  private static long hash(DeliveryTag tag) {
    return DerivedIds.of(tag.deliveryId()).getLeastSignificantBits();
  }
}
