/** Tests that the public API stays backward compatible and exposes no internal types. */
@NullMarked
package io.actormesh.api;

import org.jspecify.annotations.NullMarked;
