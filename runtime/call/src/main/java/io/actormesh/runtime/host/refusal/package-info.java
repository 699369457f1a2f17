/** The rejections and failures that a host sends to callers. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.host.refusal;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
