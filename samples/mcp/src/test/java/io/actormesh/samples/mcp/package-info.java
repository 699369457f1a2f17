@NullMarked
package io.actormesh.samples.mcp;

import org.jspecify.annotations.NullMarked;
