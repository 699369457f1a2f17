/** The benchmark of failover to another cluster. */
@NullMarked
package io.actormesh.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
