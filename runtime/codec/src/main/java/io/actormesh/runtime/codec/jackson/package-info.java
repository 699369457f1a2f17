/**
 * The values that Jackson reads and writes, with the CBOR codec and the rules for changed stored
 * types.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.jackson;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
