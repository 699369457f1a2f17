package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.OperationKey;
import org.jspecify.annotations.Nullable;

/** The decoded header of a call. */
public record CallHeader(
    long id,
    OperationKey key,
    String caller,
    int instance,
    long arrivedNanos,
    long deadlineNanos,
    int attempt,
    Priority priority,
    @Nullable TraceContext trace,
    @Nullable String identity,
    CallValues values) {}
