/**
 * The HTTP/1.1 server of the admin port. It uses Netty, which a node has loaded for its links, and
 * converts requests to Pekko HTTP's model.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.admin.server;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
