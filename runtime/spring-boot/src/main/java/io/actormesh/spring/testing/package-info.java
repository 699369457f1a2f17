/** The integration with Spring's test framework, which no other code loads. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.spring.testing;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
