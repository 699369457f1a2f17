/** Durable writes through HTTP to event-sourced keys in PostgreSQL, on cold and warm JVMs. */
@NullMarked
package io.actormesh.benchmarks.durable;

import org.jspecify.annotations.NullMarked;
