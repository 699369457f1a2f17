/** Consumers of the events that the entities of keyed services persist. */
@NullMarked
package io.actormesh.runtime.events;

import org.jspecify.annotations.NullMarked;
