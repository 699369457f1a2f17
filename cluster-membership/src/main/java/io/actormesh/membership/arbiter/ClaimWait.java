package io.actormesh.membership.arbiter;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The former processes whose leases must expire before a new node forms the mesh.
 *
 * @param until the end of the wait unless a process renews, or null if only an operator can end it
 * @param silent whether any of the processes may still be running
 */
public record ClaimWait(List<String> addresses, @Nullable Instant until, boolean silent) {}
