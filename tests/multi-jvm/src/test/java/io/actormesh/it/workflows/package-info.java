/** Tests of workflows on nodes in separate JVMs. */
@NullMarked
package io.actormesh.it.workflows;

import org.jspecify.annotations.NullMarked;
