package io.actormesh.runtime.telemetry;

/**
 * A snapshot of this node's share and usage of a quota that streams share.
 *
 * @param name the name of the quota
 * @param rate the cluster-wide limit in effect, in permits per second
 * @param share the rate that is currently allocated to this node, in permits per second
 * @param permits the number of permits that this node has granted
 * @param conflict whether another node declares a different limit for the name
 */
public record StreamQuotaSnapshot(
    String name, double rate, double share, long permits, boolean conflict) {}
