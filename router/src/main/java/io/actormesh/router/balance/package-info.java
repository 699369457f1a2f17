/**
 * Load balancing algorithms, which pick one endpoint from a set of candidates. The algorithms do
 * not depend on actors.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.router.balance;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
