/**
 * Health monitoring of a node and its services. This package runs the application's {@link
 * io.actormesh.runtime.health.HealthCheck health checks}, which determine whether a hosted service
 * receives calls on this node. It also detects JVM pauses, starved thread pools and blocked event
 * loops, and reports them as warnings and metrics.
 */
@NullMarked
package io.actormesh.runtime.health;

import org.jspecify.annotations.NullMarked;
