package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the outlier ejection state of a service.
 *
 * @param service the service name
 * @param ejected the number of endpoints that are currently ejected
 * @param panic whether the service is in panic mode, in which ejections are ignored because too
 *     many endpoints are failing
 * @param ejections the number of ejections by this node since startup, by cause
 */
public record OutlierSnapshot(
    String service, int ejected, boolean panic, Map<String, Long> ejections) {

  public OutlierSnapshot {
    ejections = Map.copyOf(ejections);
  }
}
