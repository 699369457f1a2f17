package io.actormesh.runtime.lane;

import java.time.Instant;

/**
 * An instance of a workflow whose last retry has failed.
 *
 * @param step the failed step. A renamed step has its first name
 * @param attempts the number of the step's attempts
 * @param error the error of the last attempt
 */
public record FailedInstance(
    String id, String lane, String step, int attempts, String error, Instant failedAt) {}
