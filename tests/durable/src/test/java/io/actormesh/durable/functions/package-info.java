/** Tests of entities that are pure functions. */
@NullMarked
package io.actormesh.durable.functions;

import org.jspecify.annotations.NullMarked;
