package io.actormesh.runtime.controller;

import io.actormesh.membership.registry.PeerActor;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The policy keepers of all nodes.
 *
 * @param nodes supplies all nodes of the mesh, including this node
 * @param keeperOf returns the keeper of a node
 */
record PolicyKeepers(
    Supplier<List<MeshMember>> nodes,
    Function<MeshMember, PeerActor<PolicyKeeper.Command>> keeperOf) {}
