/** Tests of durable queues on several JVMs. */
@NullMarked
package io.actormesh.it.queues;

import org.jspecify.annotations.NullMarked;
