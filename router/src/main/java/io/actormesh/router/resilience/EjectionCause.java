package io.actormesh.router.resilience;

/** The reason why an endpoint was ejected. */
public enum EjectionCause {
  /** The endpoint reached the threshold of consecutive failures. */
  FAILURES,
  /** The endpoint's success rate is much lower than that of the other endpoints. */
  SUCCESS_RATE,
  /** The endpoint's latency is many times higher than that of the other endpoints. */
  LATENCY,
  /** A quorum of other nodes has reported the endpoint as failing. */
  CALLERS
}
