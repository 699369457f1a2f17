/** The built-in services that store the messages of topics and relay them to subscribers. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.events.topic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
