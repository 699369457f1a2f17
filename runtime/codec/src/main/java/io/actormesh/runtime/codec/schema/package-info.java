/** The schemas of stored types, and their comparison between the releases of an application. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
