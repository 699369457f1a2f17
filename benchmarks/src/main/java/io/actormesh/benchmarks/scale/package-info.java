/** What a call costs, and what is kept in memory, as a mesh grows. */
@NullMarked
package io.actormesh.benchmarks.scale;

import org.jspecify.annotations.NullMarked;
