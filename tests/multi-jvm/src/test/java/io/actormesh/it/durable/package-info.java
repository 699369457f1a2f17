/** Tests of durable entities and of the arbiter, with nodes in separate JVMs. */
@NullMarked
package io.actormesh.it.durable;

import org.jspecify.annotations.NullMarked;
