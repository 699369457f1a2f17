/** Tests that a restriction of an operation holds on every entrance of the ingress. */
@NullMarked
package io.actormesh.entrances;

import org.jspecify.annotations.NullMarked;
