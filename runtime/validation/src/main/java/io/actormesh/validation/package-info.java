/** The enforcement of Bean Validation constraints through the provider on the class path. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.validation;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
