@NullMarked
package io.actormesh.samples.polyglot;

import org.jspecify.annotations.NullMarked;
