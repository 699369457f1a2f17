package io.actormesh.benchmarks.peers;

/** The message and the transport security of a contender's calls. */
enum Workload {
  /** A short text and a number, without TLS. */
  TEXT,
  /** A short text and a number, over mutual TLS 1.3. */
  TEXT_OVER_TLS,
  /** The order of {@link OrderEcho}, without TLS. */
  ORDER
}
