@NullMarked
package io.actormesh.benchmarks.calls;

import org.jspecify.annotations.NullMarked;
