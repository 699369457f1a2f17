/**
 * The probes and admission checks with which nodes agree on one mesh. {@code FormationDecider}
 * applies the rules of the subpackages {@code rule}, {@code arbiter} and {@code roster} to the
 * probe results. The processes in {@code join} and {@code recovery} act on its decisions.
 *
 * <p>The class names in {@code Introductions} are on the wire, so it must stay in this package.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
