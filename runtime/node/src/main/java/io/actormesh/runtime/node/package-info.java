/**
 * The API for declaring and running a node. Applications start a {@link
 * io.actormesh.runtime.node.MeshNode}.
 *
 * <p>The subpackages are internal. Each depends only on this package and on those before it: {@code
 * process}, {@code client}, {@code plan}, {@code system}, {@code network}, {@code hosting}, {@code
 * parts}, {@code port}, {@code feature} and {@code assembly}.
 */
@NullMarked
package io.actormesh.runtime.node;

import org.jspecify.annotations.NullMarked;
