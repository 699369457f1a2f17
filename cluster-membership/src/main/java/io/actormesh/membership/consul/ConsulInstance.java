package io.actormesh.membership.consul;

/**
 * An instance of a service that has no critical health check.
 *
 * @param warning whether one of its checks has the status {@code warning}
 * @param weight the weight that the instance has registered for its current status
 */
public record ConsulInstance(ConsulEntry entry, boolean warning, int weight) {}
