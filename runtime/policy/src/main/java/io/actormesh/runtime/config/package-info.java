/**
 * Strict configuration parsing. Unknown keys, invalid values and conflicting settings prevent the
 * node from starting, and are all reported together, each with its location and a fix. A valid
 * configuration is exposed as {@link io.actormesh.runtime.config.NodeSettings}.
 */
@NullMarked
package io.actormesh.runtime.config;

import org.jspecify.annotations.NullMarked;
