/** The routes of exposed contracts, with their streams and their API description. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.ingress.contract;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
