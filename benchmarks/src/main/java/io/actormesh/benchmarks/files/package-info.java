/** A benchmark of a large upload and download through two nodes with small heaps. */
@NullMarked
package io.actormesh.benchmarks.files;

import org.jspecify.annotations.NullMarked;
