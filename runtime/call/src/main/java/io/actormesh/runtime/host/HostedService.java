package io.actormesh.runtime.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * A service that is hosted on this node.
 *
 * @param service the service name
 * @param schema the service's schema, which is published in its registry entry
 * @param instances the number of instances on this node; they are numbered from 0
 * @hidden
 */
@ApiStatus.Internal
public record HostedService(String service, String schema, int instances) {}
