/** Tests of views: their maintenance, queries and versions. */
@NullMarked
package io.actormesh.durable.views;

import org.jspecify.annotations.NullMarked;
