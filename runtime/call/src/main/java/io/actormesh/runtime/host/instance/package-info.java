/** The instances of hosted services, with their admission control, call queues and deadlines. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.host.instance;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
