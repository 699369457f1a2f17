/** A sample that accepts and serves image files. */
@NullMarked
package io.actormesh.samples.gallery;

import org.jspecify.annotations.NullMarked;
