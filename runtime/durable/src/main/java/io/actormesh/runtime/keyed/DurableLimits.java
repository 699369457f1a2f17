package io.actormesh.runtime.keyed;

/** The limits that the durable entities of all services on a node share. */
public record DurableLimits(EntityMemory memory, RecoveryPermits recoveries) {}
