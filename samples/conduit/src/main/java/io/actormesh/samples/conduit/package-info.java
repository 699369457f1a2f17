/** A blogging backend that implements the RealWorld API, Conduit. */
@NullMarked
package io.actormesh.samples.conduit;

import org.jspecify.annotations.NullMarked;
