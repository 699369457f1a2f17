package io.actormesh.runtime.client.diagnostics;

import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A call that has failed and will not be retried.
 *
 * @param atNanos the time of the failure, on the node's monotonic clock
 * @param caller the calling service or node
 * @param elapsedNanos the time from the start of the call to its failure
 * @param traceId the trace ID in hexadecimal, or an empty string if the call has no trace
 * @param detail the details of the failure
 * @param fix the suggested fix
 * @param phase the phase in which the deadline expired, or null for any other failure
 * @param suppressed the number of failures with the same service and code that were skipped since
 *     the previous recorded failure
 */
public record FailedCall(
    long atNanos,
    String caller,
    long elapsedNanos,
    String traceId,
    FailureDetail detail,
    String fix,
    @Nullable Phase phase,
    long suppressed) {}
