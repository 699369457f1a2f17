/** The attempts of a call to an external service, between the call path and the HTTP client. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.external.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
