/** Tests of database operations: outages, failovers, restores, privileges and the arbiter. */
@NullMarked
package io.actormesh.durable.databases;

import org.jspecify.annotations.NullMarked;
