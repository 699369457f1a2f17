package io.actormesh.runtime.check;

import java.time.Instant;
import java.util.Set;

/**
 * A node that was removed without a drain.
 *
 * @param services the services that the node hosted
 */
public record LostNode(Instant at, Set<String> services) {}
