/** A sample that throttles a Pekko stream without a mesh. */
@NullMarked
package io.actormesh.samples.pipeline;

import org.jspecify.annotations.NullMarked;
