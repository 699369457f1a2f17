/**
 * Keeps the Pekko components that the mesh uses independent of the application's Pekko settings.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.pekko;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
