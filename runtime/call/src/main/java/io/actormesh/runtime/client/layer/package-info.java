/**
 * The layers that every outbound call passes through. {@link
 * io.actormesh.runtime.client.layer.CallLayers} defines their order.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.layer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
