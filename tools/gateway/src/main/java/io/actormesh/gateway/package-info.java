/** The gateway, a node that needs no application code. */
@NullMarked
package io.actormesh.gateway;

import org.jspecify.annotations.NullMarked;
