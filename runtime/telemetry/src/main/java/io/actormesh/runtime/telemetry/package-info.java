/**
 * Metrics collection for a node.
 *
 * <p>{@link io.actormesh.runtime.telemetry.CallMetrics} provides a counter object for each edge (a
 * combination of caller, operation and endpoint), hosted instance, link and ingress route. The
 * request path updates these counters without locking, either directly or through {@link
 * io.actormesh.runtime.telemetry.HostMetrics} and {@link
 * io.actormesh.runtime.telemetry.LinkMetrics}, which observe the host and the links. Statistics
 * that are computed on demand are registered in {@link
 * io.actormesh.runtime.telemetry.MetricSources}. The admin API and the Prometheus exporter read
 * immutable snapshots of both.
 *
 * <p>{@link io.actormesh.runtime.telemetry.BatchWorker} exports spans and access log lines on a
 * background thread.
 */
@ApiStatus.Internal
@NullMarked
@CheckReturnValue
package io.actormesh.runtime.telemetry;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
