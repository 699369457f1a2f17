/** Inspects, passivates and erases the entities of keyed services. */
@NullMarked
package io.actormesh.runtime.entity;

import org.jspecify.annotations.NullMarked;
