/**
 * A benchmark of event consumers on PostgreSQL: their cost for writes, their latency, and the time
 * and memory that they need for a backlog.
 */
@NullMarked
package io.actormesh.benchmarks.events;

import org.jspecify.annotations.NullMarked;
