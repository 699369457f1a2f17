/** The auto-configuration of a node, for Spring Boot 3 and 4. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.spring.autoconfigure;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
