/** The Kryo codec. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.kryo;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
