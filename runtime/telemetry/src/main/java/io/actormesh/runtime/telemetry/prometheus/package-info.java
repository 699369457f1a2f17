/**
 * The Prometheus exporter. On each scrape, the {@code *Families} classes convert snapshots of the
 * node's counters to Prometheus metric families, with one class per group of related metrics.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.telemetry.prometheus;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
