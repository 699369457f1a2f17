/**
 * The {@code replyTo} references of inbound calls, and the replies and rejections that are sent to
 * callers.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.host.reply;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
