/**
 * The outbound HTTP/1.1 and HTTP/2 client, which runs on the node's event loops. The entry point is
 * {@link io.actormesh.runtime.external.http.HttpTransport}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.external.http;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
