/** Tests of the guarantees that the acknowledgement of a one-way message gives. */
@NullMarked
package io.actormesh.durable.acknowledgements;

import org.jspecify.annotations.NullMarked;
