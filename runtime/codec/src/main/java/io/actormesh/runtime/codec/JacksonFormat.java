package io.actormesh.runtime.codec;

/**
 * The formats that Jackson reads and writes: CBOR between nodes and in the database, and JSON for
 * HTTP clients.
 */
enum JacksonFormat {
  /**
   * Compact CBOR for messages between nodes. Tolerates added and removed fields, because the peer
   * may run a different version.
   */
  WIRE,
  /**
   * The same encoding as {@link #WIRE}, for data in the database. The former names of renamed
   * fields, records and enum constants are accepted.
   */
  STORED,
  /**
   * Human-readable JSON for HTTP clients. Parsing is strict, so that client errors are reported.
   */
  JSON
}
