/** The definition, the stored form and the transitions of workflows. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.workflow;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
