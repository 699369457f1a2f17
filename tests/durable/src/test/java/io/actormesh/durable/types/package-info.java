/** Tests of stored types and their changes between releases of an application. */
@NullMarked
package io.actormesh.durable.types;

import org.jspecify.annotations.NullMarked;
