/** The statistics and recent failures of outbound calls. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.diagnostics;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
