/**
 * The rules that decide from probe results whether a node joins, forms a mesh or waits, and that
 * explain a wait.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.rule;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
