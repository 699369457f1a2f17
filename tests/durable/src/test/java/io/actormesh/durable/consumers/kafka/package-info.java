/** The code of the guide "Forwarding events to Kafka", and its tests. */
@NullMarked
package io.actormesh.durable.consumers.kafka;

import org.jspecify.annotations.NullMarked;
