/**
 * The formation settings, and the methods that provide contact points: seeds, discovery or the node
 * itself.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.settings;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
