package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.replay.DeliveryTag;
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
    int client,
    Baggage baggage,
    @Nullable String entityKey,
    @Nullable String idempotencyKey,
    @Nullable DeliveryTag delivery) {}
