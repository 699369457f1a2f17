/**
 * Live inspection of calls for operators. {@link io.actormesh.runtime.tap.CallTap} captures the
 * calls of one node, and {@link io.actormesh.runtime.tap.MeshTaps} streams them to subscribers on
 * any node.
 */
@ApiStatus.Internal
@NullMarked
@CheckReturnValue
package io.actormesh.runtime.tap;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
