/**
 * HTTP support that is shared by the ingress and the admin port: server TLS with certificate
 * reloading, response compression and request decompression.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.http;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
