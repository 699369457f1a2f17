/** Failover, retry budgets and outlier ejection. The classes do not depend on actors. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.router.resilience;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
