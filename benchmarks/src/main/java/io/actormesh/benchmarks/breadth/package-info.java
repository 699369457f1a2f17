/** The CPU time of each feature, with a small and a large input, relative to hand-written code. */
@NullMarked
package io.actormesh.benchmarks.breadth;

import org.jspecify.annotations.NullMarked;
