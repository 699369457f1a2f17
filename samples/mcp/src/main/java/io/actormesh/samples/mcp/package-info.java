/** A sample that serves operations as tools of the Model Context Protocol. */
@NullMarked
package io.actormesh.samples.mcp;

import org.jspecify.annotations.NullMarked;
