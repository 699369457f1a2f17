package io.actormesh.runtime.contract;

import io.actormesh.runtime.call.Priority;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an operation that are declared in the contract rather than derived from its
 * message record.
 */
record OperationSettings(
    String name,
    boolean idempotent,
    boolean internal,
    @Nullable Duration deadline,
    @Nullable Priority priority,
    @Nullable Duration retention,
    boolean keyRequired,
    boolean keyForwarded) {}
