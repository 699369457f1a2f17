package io.actormesh.runtime.telemetry;

/** The identifier of an instance on this node. */
record InstanceId(String service, int instance) {}
