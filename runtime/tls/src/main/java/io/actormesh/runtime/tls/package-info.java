/**
 * Loading of certificates and keys from PEM files, shared by all ports and clients of a node.
 * {@link io.actormesh.runtime.tls.ReloadingCredentials} reloads the files while the node is running
 * and keeps the last valid credentials.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.tls;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
