/** The conversion of Spring's properties and data source to the settings of a node. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.spring.settings;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
