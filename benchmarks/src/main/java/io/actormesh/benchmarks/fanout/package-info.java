/** The tail latency of a fan-out on real JVMs, with and without hedging. */
@NullMarked
package io.actormesh.benchmarks.fanout;

import org.jspecify.annotations.NullMarked;
