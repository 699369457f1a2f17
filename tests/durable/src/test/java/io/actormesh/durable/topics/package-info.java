/** Tests of topics and their subscriptions. */
@NullMarked
package io.actormesh.durable.topics;

import org.jspecify.annotations.NullMarked;
