/** Tests of persistent entities: their declarations, placement, recovery and erasure. */
@NullMarked
package io.actormesh.durable.entities;

import org.jspecify.annotations.NullMarked;
