/**
 * Bridges Pekko Streams and links, which carry stream elements as buffers. Implements both ends of
 * a reply or argument of type {@code Source}.
 */
@CheckReturnValue
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.stream;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
