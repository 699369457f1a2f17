/**
 * The pending events of consumers, with their lanes and failures, and the index of workflow
 * instances.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.consumer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
