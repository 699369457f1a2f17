package io.actormesh.runtime.telemetry;

import io.actormesh.throttle.share.SharedLimit;

/**
 * A fixed limit and its current usage.
 *
 * @param limit the name of the limit, as used in the configuration and in rejection messages
 * @param value the configured maximum number of calls, requests, connections, streams or bytes
 * @param used the current usage, in the same unit as {@code value}
 */
public record HardLimitUsage(String limit, long value, long used) {

  public static HardLimitUsage of(SharedLimit limit) {
    return new HardLimitUsage(limit.name(), limit.limit(), limit.used());
  }
}
