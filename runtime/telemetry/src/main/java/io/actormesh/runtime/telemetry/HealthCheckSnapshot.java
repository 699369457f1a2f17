package io.actormesh.runtime.telemetry;

/**
 * A snapshot of the status of a health check.
 *
 * @param service the service name
 * @param check the name of the check
 * @param passing whether the check is currently considered healthy
 */
public record HealthCheckSnapshot(String service, String check, boolean passing) {}
