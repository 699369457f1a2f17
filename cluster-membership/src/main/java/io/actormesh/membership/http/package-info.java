/** The HTTP client code that the Consul and Kubernetes clients share. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.http;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
