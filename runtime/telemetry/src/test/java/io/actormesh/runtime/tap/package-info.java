@NullMarked
package io.actormesh.runtime.tap;

import org.jspecify.annotations.NullMarked;
