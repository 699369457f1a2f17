/**
 * Cluster discovery and formation. A {@link
 * io.actormesh.membership.formation.settings.FormationMethod} provides contact points, and {@link
 * io.actormesh.membership.formation.join.Joiner} joins through them or reports the failure as a
 * {@link io.actormesh.membership.formation.rule.JoinFailedException}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
