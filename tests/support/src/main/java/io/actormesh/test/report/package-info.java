/** Tables, charts and seeds for the simulations that {@code benchmarks/run tail} runs. */
@NullMarked
package io.actormesh.test.report;

import org.jspecify.annotations.NullMarked;
