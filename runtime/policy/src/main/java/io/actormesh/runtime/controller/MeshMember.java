package io.actormesh.runtime.controller;

import org.jetbrains.annotations.ApiStatus;

/**
 * A node that policies apply to.
 *
 * @param name the node's name
 * @param address the node's cluster address, {@code host:port}
 * @param reachable whether the node is reachable; no requests are sent to unreachable nodes
 * @hidden
 */
@ApiStatus.Internal
public record MeshMember(String name, String address, boolean reachable) {}
