package io.actormesh.runtime.tls;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A failed reload or an expiring certificate.
 *
 * @param expiry the expiry time of the certificate, or null for a failed reload
 * @param authority whether the certificate is that of a CA
 */
public record TlsWarning(String text, @Nullable Instant expiry, boolean authority) {}
