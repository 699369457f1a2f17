/**
 * Serialization of messages and replies. The default codec is Jackson CBOR, and Kryo can be
 * configured instead.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
