package io.actormesh.runtime.telemetry;

import java.time.Instant;

/**
 * A snapshot of the status of a reloadable certificate.
 *
 * @param expiry the expiry time of the certificate in use
 * @param reloads the number of successful reloads since startup
 * @param stale whether the files have changed but could not be loaded, so that the previous
 *     certificate is still in use
 */
public record CertificateSnapshot(Instant expiry, long reloads, boolean stale) {}
