/** A ledger over HTTP with both forms of durable entity, and its comparison with Spring Boot. */
@NullMarked
package io.actormesh.benchmarks.ledger;

import org.jspecify.annotations.NullMarked;
