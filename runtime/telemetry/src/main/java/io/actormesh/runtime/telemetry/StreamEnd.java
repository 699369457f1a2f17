package io.actormesh.runtime.telemetry;

import java.util.Locale;

/** The outcome of an ingress stream. */
public enum StreamEnd {
  /** The stream completed normally. */
  COMPLETED,
  /** The service or the connection to it failed after the stream had started. */
  FAILED,
  /** The call failed before the stream started. */
  REFUSED,
  /** The client disconnected or canceled the stream. */
  CANCELLED,
  /** The client sent malformed data. */
  INVALID,
  /** The client did not read any data within the write timeout. */
  STALLED,
  /** The stream was closed because this node was draining. */
  DRAINED,
  /** The client's token expired. */
  EXPIRED,
  /** The client's credentials were revoked, or new access rules deny the client. */
  REVOKED;

  /** Returns whether the stream ended because its client is no longer authorized. */
  public boolean isUnauthorized() {
    return this == EXPIRED || this == REVOKED;
  }

  /** Returns the value of the {@code outcome} label in metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
