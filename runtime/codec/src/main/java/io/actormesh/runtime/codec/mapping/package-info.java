/**
 * The mapping of Java types to JSON, as determined by the visibility of their members and by their
 * Jackson annotations. The JSON codec and the OpenAPI document both use it. It has no effect on the
 * link and storage formats.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.mapping;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
