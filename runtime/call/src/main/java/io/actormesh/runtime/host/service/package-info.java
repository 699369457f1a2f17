/** The services that a node hosts, and the routing of inbound calls to their instances. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.host.service;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
