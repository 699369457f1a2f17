/** The tests of the gateway. */
@NullMarked
package io.actormesh.gateway;

import org.jspecify.annotations.NullMarked;
