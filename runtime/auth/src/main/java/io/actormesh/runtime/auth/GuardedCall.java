package io.actormesh.runtime.auth;

import org.jspecify.annotations.Nullable;

/**
 * A call that the ingress is about to make for a client.
 *
 * @param route the route that the request has matched, or null if the request reaches the operation
 *     in another way, such as by gRPC
 * @param head whether the request to that route has the method HEAD
 * @param entityKey the entity key that is passed outside the message, or null
 */
public record GuardedCall(
    String service,
    String operation,
    @Nullable GuardedRoute route,
    boolean head,
    Object message,
    @Nullable String entityKey) {}
