/**
 * The fault schedule, which injects faults into a mesh of JVMs and its PostgreSQL server while each
 * {@link io.actormesh.it.checker.Workload} runs.
 */
@NullMarked
package io.actormesh.it.checker;

import org.jspecify.annotations.NullMarked;
