/** Tests of deduplicated operations and their idempotency keys. */
@NullMarked
package io.actormesh.durable.idempotency;

import org.jspecify.annotations.NullMarked;
