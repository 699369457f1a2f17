/** The durable workloads of the fault schedule, with their verifiers. */
@NullMarked
package io.actormesh.it.workloads;

import org.jspecify.annotations.NullMarked;
