/**
 * The instances of hosted services, with their admission control, call queues, deadlines and
 * replies.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.host.instance;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
