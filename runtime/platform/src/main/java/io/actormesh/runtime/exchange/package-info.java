/** Exchanges of the JDK's HTTP client with a timeout that includes the response body. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.exchange;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
