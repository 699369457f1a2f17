@NullMarked
package io.actormesh.demo;

import org.jspecify.annotations.NullMarked;
