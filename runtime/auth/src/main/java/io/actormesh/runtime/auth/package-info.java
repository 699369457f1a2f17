/**
 * Authentication and authorization of HTTP requests with API keys, JWTs and access rules. This
 * package is independent of the HTTP server: the ingress extracts the credentials from the request
 * headers and passes them to {@link io.actormesh.runtime.auth.Authenticator}.
 */
@CheckReturnValue
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.auth;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
