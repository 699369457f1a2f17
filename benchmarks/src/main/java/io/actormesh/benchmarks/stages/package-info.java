/** A comparison of the limiters' stream stages with Pekko's operators. */
@NullMarked
package io.actormesh.benchmarks.stages;

import org.jspecify.annotations.NullMarked;
