/** The JSON of HTTP requests and responses, and the text of their parameters. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.json;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
