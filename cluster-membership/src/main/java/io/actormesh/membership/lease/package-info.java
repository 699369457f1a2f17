/**
 * The lease protocol: a node works while a majority confirms it, and its work moves only after a
 * majority has revoked it and those confirmations have expired. {@link
 * io.actormesh.membership.lease.LeaseProtocol} implements it without threads or I/O, and
 * cluster-membership/lease-protocol.md has the safety argument.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.lease;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
