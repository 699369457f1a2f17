package io.actormesh.runtime.codec.value;

/**
 * The formats that Jackson reads and writes: CBOR between nodes and in the database, and JSON for
 * HTTP clients.
 */
public enum JacksonFormat {
  /**
   * Compact CBOR for messages between nodes. Tolerates added and removed fields, because the peer
   * may run a different version.
   */
  WIRE,
  /**
   * The encoding of {@link #WIRE}, for data in the database. No schema accompanies such data, so it
   * has the tags and {@linkplain FieldNote notes} that reveal a changed type.
   */
  STORED,
  /**
   * Human-readable JSON for HTTP clients. Parsing is strict, so that client errors are reported.
   */
  JSON
}
