/** The Java agent that {@code build-config/error-prone/build-agent} compiles before Maven runs. */
@NullMarked
package io.actormesh.build;

import org.jspecify.annotations.NullMarked;
