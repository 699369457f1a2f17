/**
 * Cluster membership and service discovery on Pekko Cluster. Pekko's gossip and failure detector
 * supply the members and their reachability. This library adds cluster formation, a replicated
 * registry of services, and a majority lease that keeps singletons and entities from running on two
 * nodes.
 *
 * <p>{@link io.actormesh.membership.cluster.Membership} is the entry point. It converts Pekko's
 * cluster events to a {@link io.actormesh.membership.MembershipView}. Its {@link
 * io.actormesh.membership.Registry} holds one {@link io.actormesh.membership.NodeEntry} per node,
 * and publishes each change as a {@link io.actormesh.membership.RegistrySnapshot}.
 *
 * <p>The values in this package are immutable and independent of Pekko. The actors that update them
 * are in the subpackages.
 */
@NullMarked
package io.actormesh.membership;

import org.jspecify.annotations.NullMarked;
