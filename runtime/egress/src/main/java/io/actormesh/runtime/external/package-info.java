/**
 * HTTP calls to services outside the mesh. The entry point is {@link
 * io.actormesh.runtime.external.ExternalClient}.
 */
@NullMarked
package io.actormesh.runtime.external;

import org.jspecify.annotations.NullMarked;
