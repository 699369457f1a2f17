/** The tables of the cluster: the arbiter's members, announcements and copies of the policies. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.membership;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
