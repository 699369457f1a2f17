/** The adapter that runs the application's Pekko HTTP routes on the ingress's HTTP server. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.ingress.application;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
