/** The checks that a starting release can read the data that earlier releases have stored. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.durable.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
