/** Tests of workflows. */
@NullMarked
package io.actormesh.durable.workflows;

import org.jspecify.annotations.NullMarked;
