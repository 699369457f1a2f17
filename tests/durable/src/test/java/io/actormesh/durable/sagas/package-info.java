/** Tests of sagas and the stored outcomes of their steps. */
@NullMarked
package io.actormesh.durable.sagas;

import org.jspecify.annotations.NullMarked;
