@NullMarked
package io.actormesh.samples.conduit;

import org.jspecify.annotations.NullMarked;
