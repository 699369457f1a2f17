package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.replay.RetryState;
import java.time.Duration;

/**
 * The outcome of a failed attempt.
 *
 * @param error the description of the failure
 * @param delay the minimum time until the next attempt
 */
record AttemptFailure(String error, RetryState retry, Duration delay) {}
