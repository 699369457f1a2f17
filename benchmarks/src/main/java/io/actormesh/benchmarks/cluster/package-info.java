/** The cost and the reaction times of a mesh of real JVMs, as it grows. */
@NullMarked
package io.actormesh.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
