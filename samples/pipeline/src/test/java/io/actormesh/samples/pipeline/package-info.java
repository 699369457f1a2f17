@NullMarked
package io.actormesh.samples.pipeline;

import org.jspecify.annotations.NullMarked;
