/** Moves money through every way to call an entity, while nodes and the database fail. */
@NullMarked
package io.actormesh.it.ledger;

import org.jspecify.annotations.NullMarked;
