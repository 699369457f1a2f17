package io.actormesh.runtime.ingress.request;

import java.nio.ByteBuffer;

/**
 * An estimate of the heap size of the values in a JSON document, excluding their text. A decoded
 * list of short values is more than ten times as large as its text. Not thread-safe.
 */
final class JsonValueSize {

  /** The worst-case heap size of a value: an object header, a reference and a short string. */
  private static final int BYTES_PER_VALUE = 48;

  /** The worst-case heap size of a small array or object: a hash set or map with its table. */
  private static final int BYTES_PER_CONTAINER = 192;

  private long bytes;
  private boolean inString;
  private boolean escaped;

  /** Adds the next piece of the document, and returns the estimate for all pieces. */
  long add(ByteBuffer json) {
    for (int i = json.position(); i < json.limit(); i++) {
      byte b = json.get(i);
      if (escaped) {
        escaped = false;
      } else if (b == '"') {
        inString = !inString;
      } else if (inString) {
        escaped = b == '\\';
      } else if (b == ',') {
        bytes += BYTES_PER_VALUE;
      } else if (b == '{' || b == '[') {
        bytes += BYTES_PER_CONTAINER;
      }
    }
    return bytes;
  }
}
