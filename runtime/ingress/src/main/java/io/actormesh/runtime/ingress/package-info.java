/**
 * The HTTP ingress, which exposes the operations of service contracts as HTTP endpoints with JSON
 * bodies. This package declares the routes, and its subpackages serve them.
 */
@CheckReturnValue
@NullMarked
package io.actormesh.runtime.ingress;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
