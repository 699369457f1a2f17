/**
 * A sample that throttles a Pekko stream without a mesh, or with a quota that several nodes share.
 */
@NullMarked
package io.actormesh.samples.pipeline;

import org.jspecify.annotations.NullMarked;
