/** Tests of reminders. */
@NullMarked
package io.actormesh.durable.reminders;

import org.jspecify.annotations.NullMarked;
