/** The services that every application of the black-box suite hosts. */
@NullMarked
package io.actormesh.consumers.probe;

import org.jspecify.annotations.NullMarked;
