package io.actormesh.state.idempotency;

import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.pekko.util.ByteString;

/**
 * Converts between entries and rows of version 2, which has the layout of version 1:
 *
 * <ul>
 *   <li>The extension of a fingerprint follows the reply, so the fingerprint column is the same in
 *       both versions.
 *   <li>A delivery's rejection without events has a longer key hash, which separates it from the
 *       outcomes that are final.
 * </ul>
 */
final class KeyRows {

  /**
   * The byte before an extension. It is valid in the text of an error, but starts no CBOR value.
   */
  private static final byte SEPARATOR = 0x1F;

  private static final ByteString NO_HASH = ByteString.fromArray(new byte[KeyEntry.HASH_BYTES]);

  private KeyRows() {}

  static byte[] fingerprint(KeyEntry entry) {
    ByteString hash = entry.fingerprint().take(KeyEntry.HASH_BYTES);
    return hash.equals(NO_HASH) ? new byte[0] : hash.toArray();
  }

  static byte[] reply(KeyEntry entry) {
    ByteString extension = entry.extension();
    String trailer =
        extension.isEmpty() ? "" : (char) SEPARATOR + HexFormat.of().formatHex(extension.toArray());
    return entry.reply().concat(ByteString.fromString(trailer)).toArray();
  }

  /** Returns the longer key hash, which is also the upper bound of a lookup. */
  static byte[] longHash(KeyId id) {
    return Arrays.copyOf(id.digest().toArray(), KeyEntry.HASH_BYTES + 1);
  }

  /** Returns the key hash of an entry that is inserted without events. */
  static byte[] hashWithoutEvents(KeyEntry entry) {
    return entry.status() == Status.REJECTED && entry.extension().size() > KeyEntry.HASH_BYTES
        ? longHash(entry.id())
        : entry.id().digest().toArray();
  }

  /** Returns the entry for the unconverted columns of a row. */
  static KeyEntry toEntry(KeyEntry row) {
    int bytes = row.hasCurrentFormat() ? (int) (row.owner() % KeyEntry.OWNER_STEP) : 0;
    int end = row.reply().size() - 2 * bytes - 1;
    if (bytes == 0 || end < 0 || row.reply().apply(end) != SEPARATOR) {
      return row;
    }
    ByteString extension =
        ByteString.fromArrayUnsafe(HexFormat.of().parseHex(row.reply().drop(end + 1).utf8String()));
    return new KeyEntry(
        row.id(),
        row.owner(),
        (row.fingerprint().isEmpty() ? NO_HASH : row.fingerprint()).concat(extension),
        row.status(),
        row.reply().take(end));
  }
}
