/**
 * The typed settings of a service. They are resolved from the configuration and published so that
 * they can be replaced at runtime.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.policy;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
