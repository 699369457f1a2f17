@NullMarked
package io.actormesh.benchmarks.aged;

import org.jspecify.annotations.NullMarked;
