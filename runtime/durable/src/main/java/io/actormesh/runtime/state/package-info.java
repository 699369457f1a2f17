/** The serialization format and storage interfaces for the state of persistent actors. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.state;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
