/**
 * Actor references that travel in messages, and the serialization of the messages that are sent to
 * them over Pekko remoting.
 */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.reference;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
