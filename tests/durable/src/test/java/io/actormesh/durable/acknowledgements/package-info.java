/** Tests of what the acknowledgement of a one-way message promises. */
@NullMarked
package io.actormesh.durable.acknowledgements;

import org.jspecify.annotations.NullMarked;
