/** The sending and receiving sides of streams on a link, including flow control. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.link.stream;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
