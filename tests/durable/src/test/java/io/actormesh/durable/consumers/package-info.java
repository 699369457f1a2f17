/** Tests of event consumers: delivery, redelivery and administration. */
@NullMarked
package io.actormesh.durable.consumers;

import org.jspecify.annotations.NullMarked;
