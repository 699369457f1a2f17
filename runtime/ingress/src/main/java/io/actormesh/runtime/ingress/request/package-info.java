/** The state of a request, the steps that all kinds of routes share, and their interface. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.ingress.request;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
