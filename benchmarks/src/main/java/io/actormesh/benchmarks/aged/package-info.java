/** A benchmark of one node with a small heap on a database with a long history. */
@NullMarked
package io.actormesh.benchmarks.aged;

import org.jspecify.annotations.NullMarked;
