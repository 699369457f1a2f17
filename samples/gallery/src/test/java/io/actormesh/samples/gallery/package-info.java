@NullMarked
package io.actormesh.samples.gallery;

import org.jspecify.annotations.NullMarked;
